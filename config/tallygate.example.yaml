# yaml-language-server: $schema=docs/tallygate.schema.json
#
# A configuration with every key. Values are the defaults unless a comment says otherwise; delete what you do not
# need. The reference is docs/en/configuration.md. Check a file with: tallygate check-config FILE
#
# ${env:NAME} and ${file:PATH} work in every value; relative paths begin at this file's folder. Any key can be overridden by a
# variable: TALLYGATE__SERVER__CALLBACKS__BIND.

server:
  callbacks:
    bind: 0.0.0.0:8080
    # public-url: https://pay.example.com      # checks that providers can reach each endpoint; default: no check
    # tls:                                     # terminates TLS at the gateway; default: plain HTTP
    #   certificate: tls/server.crt            # PEM, the server's certificate first
    #   key: tls/server.key                    # PEM, not encrypted
    #   client-ca: tls/clients.crt             # only clients with a certificate issued by these
    #   client-auth: required                  # none, optional, required; default: required with client-ca
    proxy-protocol: off                        # off, optional, required
    trusted-proxies: [10.0.0.0/8]              # example; default: none. The load balancers in front
    limits:
      line-bytes-max: 4KiB
      header-bytes-max: 8KiB
      header-count-max: 64
      body-bytes-max: 1MiB
      body-bytes-in-flight-max: 64MiB
      in-flight-max: 4096
      connections-max: 10000
      connections-per-address-max: 2000
      handshakes-max: 512
      requests-per-connection-max: 1000
      connection-age-max: 5m
      header-timeout: 5s
      body-timeout: 10s
      body-rate-min: 512B                      # per second; 0B disables the check
      response-deadline: 3s                    # not committed by then: 503, and the provider retries
      idle-timeout: 75s                        # longer than the load balancer keeps idle connections
      write-timeout: 10s
  management:                                  # console, API, /metrics, /livez, /readyz
    bind: 127.0.0.1:8081
    approvals: required                        # off: no second user is needed; actions are still audited
    # tls: { certificate: tls/server.crt, key: tls/server.key }
    oidc:                                      # example; default: local users only
      issuer: https://id.example.com/realms/shop
      client-id: tallygate
      client-secret: ${env:TALLYGATE_OIDC_SECRET}   # default: a public client
      redirect-uri: https://tallygate.example.com/login/oidc/callback
      scopes: [openid, profile, email]
      groups-claim: groups
      name-claim: preferred_username
      admin-groups: [payments-admins]
      operator-groups: [payments-oncall]
      finance-groups: [finance]
      viewer-groups: []
  # warm-up: 9s                                # before /readyz passes; 0s in development mode
  drain:
    delay: 5s                                  # after SIGTERM: not ready, still accepting
    wait: 10s                                  # then wait for in-flight work

database:                                      # example; without url the gateway starts its own MariaDB under data-dir
  url: jdbc:mysql://db.internal:3306/tallygate
  username: tallygate
  password: ${env:TALLYGATE_DB_PASSWORD}
  pool-size: 10
  writers: 1
  connect-timeout: 2s
  statement-timeout: 30s
  accept-findings: []                          # unsafe server settings that only warn, such as innodb_doublewrite

data-dir: ./data
mode: production                               # default: production with database.url, else development

endpoints:                                     # all examples
  - name: shop-stripe                          # the provider calls /callbacks/shop-stripe
    provider: stripe
    account: stripe-eu                         # scope of event ids; default: the name
    formerly: [stripe-old]                     # accounts that this endpoint takes over
    opened: 2026-03-01                         # when the gateway took the account over; default: first start, or the switch
    path: /pay/notify/stripe                   # an additional path, already registered with the provider
    route: orders
    additional-routes: []                      # further routes that get the events they select
    secrets:                                   # all of them are valid at once: add the new one, later remove the old one
      - ${env:STRIPE_WEBHOOK_SECRET}
    allow-from: [3.18.12.63, 3.130.192.0/24]   # default: everyone
    # client-names: [callbacks.provider.example] # a name in the client's certificate; default: not required
    replay-window: 5m                          # default: set by the provider definition
    body-bytes-max: 64KiB                      # default: the listener's limit

  - name: shop-wechat
    provider: wechatpay-v3
    route: orders
    api-v3-key: ${env:WECHAT_API_V3_KEY}
    public-keys:
      PUB_KEY_ID_0114232134912410000000000000: ${env:WECHAT_PUBLIC_KEY}
    merchant-id: 1900000109

  - name: shop-alipay
    provider: alipay
    route: script
    public-key: ${env:ALIPAY_PUBLIC_KEY}

routes:                                        # all examples
  orders:
    handler:
      kind: http
      url: http://orders.internal/payment-events
      timeout: 5s
      connect-timeout: 2s
      secret: ${env:ORDERS_HANDLER_SECRET}     # whsec_ and base64, or none; default: unsigned, on loopback only
      format: envelope                         # or original
      success-when: { html-page: retry }       # or accept
      already-done: [409]                      # default: none
      permanent: [410]                         # default: only the built-in statuses
      retry: [423]                             # default: only the built-in statuses
      # headers: { X-Tenant: eu }              # docs/en/routes.md; also for probes and participants
      # auth: { username: gateway, password: "${file:/run/secrets/orders}" }   # or { bearer: TOKEN }
      # tls: { ca: ca.pem, certificate: client.pem, key: client.key }
    concurrency: 64                            # concurrent calls per node
    requests-per-second: 500                   # per node; default: no limit
    waiting: 192
    run-max: 1m
    effects: once                              # every-event also delivers the other events of an effect
    priority: 5                                # 0 to 9
    concurrency-min: 2                         # lower bound of the adaptive limit
    scan: 200ms                                # polling interval
    poison: 100                                # consecutive permanent failures that pause the handler; 0: never
    version: "2026-12-01"                      # default: a digest of the handler's configuration
    breaker: { calls: 40, percent: 80, window: 30s, open: 5s, open-max: 1m, probes: 3, ramp: 30s }
    order: { by: order, settle: 4s, when-failed: wait }  # default: unordered; by can be payment, when-failed go-on
    probe:                                     # default: no outcome probes
      url: http://orders.internal/effects
      secret: ${env:ORDERS_HANDLER_SECRET}
      after: 10m
      batch: 100
      queries-max: 10
      when-missing: reopen                     # or discrepancy
      # Instead of url, ask the shop's database for an order's balance, or with sql only whether it is paid:
      # database: { url: "jdbc:mysql://db/shop", username: reader, password: "${env:SHOP_DB_PASSWORD}" }
      # balance-sql: SELECT paid_minor - refunded_minor FROM orders WHERE order_no = ?
      # sql: SELECT pay_time IS NOT NULL FROM orders WHERE order_no = ?
    retry:                                     # docs/en/retry-policies.md
      schedule: four-days                      # or a list, such as [1s, 1m, 1h]
      jitter: 20%
      retry-after-max: 1h
      on-unknown:                              # default: as above
        exponential: { first: 2s, factor: 3, cap: 1h, retries: 9 }
    early: { first: 5s, max: 5m, deadline: 1d }
    biz-types:
      refund:                                  # overrides for one business type
        scan: 5m                               # default: the route's
        retry:
          exponential: { first: 1h, factor: 2, cap: 24h, retries: 6 }
          jitter: 0s..10s

  script:                                      # an old webhook script that cannot be changed
    handler:
      kind: http
      url: http://127.0.0.1:9000/notify.php
      format: original
      success-when: { status: [200], body: success }
      resign: auto                             # sign an aged timestamp afresh
      # signing-key: own-key.pem               # for public-key schemes such as WeChat Pay
      # signing-key-id: PUB_KEY_ID_TALLYGATE
    retry:
      fixed: { delay: 30s, retries: 20 }
      on-refused: { schedule: [1m, 10m] }

  warehouse:                                   # docs/en/brokers.md
    handler:
      kind: amqp
      url: "amqp://tallygate:${env:RABBITMQ_PASSWORD}@rabbit.internal:5672/shop"
      management-url: "http://monitor:${env:RABBITMQ_MONITOR_PASSWORD}@rabbit.internal:15672"   # default: none
      exchange: tallygate
      queue: warehouse                         # and warehouse.retry, warehouse.manual, warehouse.results
      retry-delay: 10s
      declare: gateway                         # or nobody
      queue-type: quorum                       # default: that of the virtual host
      confirm-wait: 5s
      done-when: result                        # or published
      result-wait: 10s
      result-within: 10m

  coupons:
    handler: { kind: redis, url: "redis://:${env:REDIS_PASSWORD}@redis.internal:6379/0", queue: coupons, timeout: 2s }

  ledger:
    handler:
      kind: kafka
      servers: kafka1:9092,kafka2:9092
      topic: payments                          # and payments.results
      # client-properties: /etc/tallygate/kafka.properties
      timeout: 10s

  # points:                                    # runs your own class, from a jar in lib/ext
  #   handler:
  #     kind: local
  #     class: com.example.PaidOrders
  #     database: { url: "jdbc:mysql://db/shop", username: shop, password: "${env:SHOP_DB_PASSWORD}", pool-size: 10 }
  #     name: points                           # of its keys in applied_effect; default: the route's name
  #     settings: { minor-units-per-point: "10" }
  #     timeout: 30s

  audit:
    handler: { kind: log }

  order-saga:                                  # starts a saga for each payment
    events: ["effect:paid", "effect:captured"] # event types or effect kinds; default: every event
    order-wait: 5m                             # for another event of the payment to name the order
    # select: "payload.data.object.metadata.site == 'books'"   # only these payments, with their refunds
    # select-wait: 5m                          # for an event that has the fields
    handler: { kind: saga, saga: order-create }

work:
  lease: 30s
  lease-check-interval: 2s
  due-scan: 10s
  lease-scan: 60s
  crashes-max: 3
  clock-skew-max: 5m                           # with more skew against the database, a node stops delivering

dedup:
  cache-bytes: 64MiB
  memory: 400d

retention:
  payloads: 90d
  statements: 800d
  chunk-rows: 200
  pause: 100ms

asking:
  first: [5m, 1h]
  then: 1d
  until: 30d
  open-orders: [30s, 1m, 1m, 2m, 5m, 10m, 10m, 30m, 1h]

statements:
  shop-wechat:
    format: wechat
    merchants: ["1900000109"]                  # default: the merchant-id of the endpoints
    zone: Asia/Shanghai
    pool-bills: 3
    order-prefix: "PG-"
    recover: ask
    recover-max: 100
    folder: ./statements/shop-wechat
    fetch: "on"                                # default: on, unless there is a folder
    fetch-after: 10h
    fetch-days: 7
    discrepancies-max: 1000
    fee-percent: "0.6"
    fee-fixed: 0
    charset: UTF-8                             # of uploads; detected if omitted
    date-order: auto                           # auto, day-first, month-first
    decimal-separator: auto                    # auto, point, comma
    non-payment-kinds: []                      # unknown row types that hold no payments or refunds
    journal:                                   # account names for the workbook
      balance: "1012"
      bank: "1002"
      sales: "6001"
      refunds: "6001"
      disputes: "6711"
      fees: "6603"
      other: "1221"
  stripe-eu:                                   # an endpoint's account
    format: csv
    zone: Europe/Berlin
    csv:
      transaction: Reference
      time: Booked
      amount: Amount
      order: Order
      original: Original
      refund: Refund
      kind: Type
      currency-column: Currency
      status: Status
      fee: Fee
      net: Net
      payout: Payout
      test: Sandbox
      merchant: Merchant
      pay-words: ["payment"]
      refund-words: ["refund"]
      chargeback-words: ["chargeback"]
      chargeback-reversal-words: ["chargeback won"]
      fee-words: ["fee"]
      # net-currency: Payout currency
      # subscription: Subscription
      # balance: Balance
      payout-words: ["payout"]
      unit: major
      currency: EUR
      charset: UTF-8
      separator: semicolon
      time-format: "dd.MM.uuuu HH:mm:ss"

ingest:
  queue-rows: 8192
  queue-bytes: 64MiB
  batch-rows-max: 256
  batch-bytes-max: 4MiB
  verify-threads: 2
  verify-queue: 1024
  rejected-alert-count: 10   # better left out: once set, ten forgeries raise a critical alert
  rejected-alert-time: 5m
  rejected-per-second-per-source: 20
  rejected-per-second-per-endpoint: 500

alerts:
  # heartbeat-url: https://hc-ping.com/UUID    # gets a GET every minute; default: none
  console-url: https://tallygate.internal      # default: no links
  language: en                                 # or zh
  remind: 4h
  failed-percent: 1
  backlog-age: 5m
  delay: 1m
  channels:                                    # all examples; default: the log only
    - name: ops
      kind: slack                              # or webhook, dingtalk, feishu, wecom
      url: "https://hooks.slack.com/services/${env:SLACK_TOKEN}"
      severity: warning
    - name: on-call
      kind: dingtalk
      url: "https://oapi.dingtalk.com/robot/send?access_token=${env:DINGTALK_TOKEN}"
      secret: ${env:DINGTALK_SECRET}
      severity: critical
      mention: ["13800000000"]                 # in critical messages; or all
    - name: finance
      kind: email
      url: "smtp://tallygate:${env:SMTP_PASSWORD}@mail.internal:587"
      from: tallygate@shop.example
      to: [finance@shop.example]

sagas:                                         # docs/en/sagas.md
  concurrency: 256
  report-at: ["01:00", "13:00"]                # UTC
  participants:
    stock:
      kind: http                               # or amqp, kafka, local
      url: http://stock.internal/saga
      connect-timeout: 2s
      secret: ${env:ORDERS_HANDLER_SECRET}     # default: unsigned, on loopback only
    coupon:
      kind: amqp                               # tasks and results by message
      broker: amqp://tallygate:${env:RABBITMQ_PASSWORD}@rabbit.internal:5672/shop
      exchange: tallygate
      queue: coupon                            # and coupon.retry, coupon.manual, coupon.results
      retry-delay: 10s
      declare: gateway                         # or nobody
      confirm-wait: 5s
      result-within: 1m                        # then the task is sent again, with the same request id
    payment:
      url: http://payment.internal/saga
      secret: ${env:ORDERS_HANDLER_SECRET}
  definitions:
    order-create:
      version: 1                               # increase it whenever the steps change
      time-limit: 10m
      lock: wait                               # or refuse, none
      steps:
        - name: stock
          participant: stock
          action: /freeze
          compensation: /unfreeze
          status: /requests/{requestId}
          retry: [2s, 5s, 15s]
          retry-compensation: [2s, 5s, 15s]
          timeout: 5s
          timeout-floor: 500ms
          timeout-ceiling: 20s
          timeout-factor: 4
          input: ["goods=/payload/goods", "quantity=/payload/quantity"]
          output: ["frozen=/frozen"]
        - { name: coupon, participant: coupon, action: redeem, compensation: restore }
        # In a saga that the API starts, this step waits for the order's payment:
        # - { name: pay, await-payment: { within: 35m, amount: /payload/amountMinor, currency: /payload/currency } }
        - name: payment
          participant: payment
          action: /charge
          compensation: /refund
          parallel: false
          pivot: true

privacy:                                       # example; default: payloads are stored unencrypted
  keys:                                        # the first encrypts; all can decrypt
    - id: payload-2026
      key: ${env:TALLYGATE_PAYLOAD_KEY}        # openssl rand -base64 32; keep a copy away from the database's backups
  audit-heads: /var/lib/tallygate-audit/heads.jsonl   # default: DATA-DIR/audit-heads.jsonl

# outbound:                                    # docs/en/routes.md
#   proxy: http://proxy.internal:3128
#   no-proxy: [internal, 127.0.0.1]
#   ca: company-ca.pem

# tracing:                                     # OpenTelemetry, off by default: one trace from the webhook to the receiver
#   endpoint: http://collector:4318/v1/traces  # OTLP over HTTP
#   authorization: ${file:/run/secrets/otlp}   # default: no such header
#   sample-one-in: 100                         # trace one task in this many
