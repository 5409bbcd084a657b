name: authorizenet
title: Authorize.Net
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signature key as it is shown, 128 characters, used as text and not decoded
  currency:
    kind: plain
    meaning: "the account's currency (ISO 4217), for events that name none"
  capture:
    kind: plain
    meaning: "automatic if you never authorise without capturing, which books payments approved after a fraud review; otherwise manual or mixed"

verify:
  # stymiee/authnetjson AuthnetWebhook and its test vector: HMAC-SHA512 over the body, upper-case hex after "sha512=".
  - mode: body
    signature: { from: "header:X-ANET-Signature", prefix: "sha512=", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha512

events:
  id: json:/notificationId
  type: json:/eventType
  order: ["json:/payload/merchantReferenceId", "json:/payload/invoiceNumber"]
  transaction: json:/payload/id
  status: json:/payload/responseCode
  biz-type:
    - { when: { "json:/eventType": "*.refund.*" }, value: text:refund }
    - { when: { "json:/eventType": "*.fraud.*" }, value: text:risk }
    - { when: { "json:/eventType": "net.authorize.customer.*" }, value: text:customer }
  # The notification has no currency: it is the account's own.
  amount: { value: "json:/payload/authAmount", currency: "json:/payload/currencyCode", unit: major }
  time: { value: "json:/eventDate", unit: iso }
  digest: ["json:/payload"]
  effects:
    - { when: { "json:/eventType": net.authorize.payment.authcapture.created, "json:/payload/responseCode": "1" }, kind: paid, reference: "json:/payload/id" }
    - { when: { "json:/eventType": net.authorize.payment.refund.created, "json:/payload/responseCode": "1" }, kind: refunded, reference: "json:/payload/id" }
    - { when: { "event:type": ["net.authorize.payment.priorAuthCapture.created", "net.authorize.payment.capture.created"], "event:status": "1" }, kind: paid, reference: "event:transaction" }
    - { when: { "event:type": "net.authorize.payment.void.created", "event:status": "1" }, kind: payment-reversed, reference: "event:transaction", reverses: "paid:{event:transaction}" }
    - { when: { "key:capture": automatic, "event:type": net.authorize.payment.fraud.approved, "event:status": "1" }, kind: paid, reference: "event:transaction" }
  payment: "event:transaction"
  overrides:
    amount:
      - { when: { "json:/payload/currencyCode": "" }, value: "json:/payload/authAmount", currency: "key:currency", unit: major }
  announces:
    - { when: { "event:type": net.authorize.payment.fraud.approved, "event:status": "1" }, money: in }
  no-movement:
    # Declined, failed or held for review.
    - { "event:status": ["2", "3", "4"] }
    - { "event:type": net.authorize.payment.authorization.created }

samples:
  - defaults: { type: net.authorize.payment.authcapture.created, currency: USD }
    unit: major
    headers: { Content-Type: application/json, X-ANET-Signature: "sha512=${signature}" }
    body: '{"notificationId":"${event}","eventType":"${type}","eventDate":"${day}T00:00:00.0000000Z","webhookId":"7be120d3-2247-4706-b9b1-98931fdfdcce","payload":{"responseCode":1,"merchantReferenceId":"${order}","authCode":"LZ6I19","avsResponse":"Y","authAmount":${amount},"entityName":"transaction","id":"${transaction}"}}'

page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  chargebacks: not-sent
  booking-en: "Enable the Transaction Details API, through which refunds and voids are queried. Fraud events do not say whether the held transaction is a sale or only an authorisation, so `fraud.approved` is queried too. Without API keys it is booked with `capture: automatic`, and otherwise reported."
  booking-zh: "请启用 Transaction Details API，退款与撤销通过它查询。风控事件不说明被拦截的交易是销售还是仅授权，因此 `fraud.approved` 也要查询；没有 API 密钥时，设置了 `capture: automatic` 才入账，否则只报告。"
  subscribe: "net.authorize.payment.authcapture.created, net.authorize.payment.refund.created, net.authorize.payment.priorAuthCapture.created, net.authorize.payment.capture.created, net.authorize.payment.void.created, net.authorize.payment.fraud.approved"
  key-capture-zh: "从不单独授权时设为 automatic，风控审核通过的支付即入账；否则为 manual 或 mixed"
  key-secrets-zh: "后台显示的签名密钥，128 个字符，按文本使用，不解码"
  retries-for: 10d
  dashboard-en: Account › Settings › Webhooks › Add endpoint; the signature key is under API Credentials & Keys.
  dashboard-zh: 在 Account › Settings › Webhooks 中添加端点；签名密钥位于 API Credentials & Keys。
  retries-en: ten times, three each 3 minutes apart, three 8 hours, four 48 hours; then the webhook goes inactive (unconfirmed)
  retries-zh: 共十次：三次间隔 3 分钟，三次 8 小时，四次 48 小时，之后 webhook 失效（未经核实）
  proven-en: published sample with its expected signature; not part of the test suite
  proven-zh: 公开样例及其已知结果；本构建的测试未运行
  key-api-login-id-zh: "API login id，用于查询退款与撤销"
  key-transaction-key-zh: "该 login 的 transaction key"
sources:
  - "signature: stymiee/authnetjson src/Authnetjson/AuthnetWebhook.php and tests"
  - "fraud review: recorded fraud.held webhooks and public integrations"
  - "transaction details: AuthorizeNet/sdk-java"
