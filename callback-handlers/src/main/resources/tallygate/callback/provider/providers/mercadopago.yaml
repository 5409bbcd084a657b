name: mercadopago
title: Mercado Pago
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret signature of the application's webhooks

verify:
  # mercadopago sdk-java and sdk-nodejs (executed): a manifest of three labelled parts, each dropped with its label when it is missing.
  # The body is not signed. SDKs before mid-2026 lower-cased data.id, later ones do not: both are tried.
  - mode: manifest
    signature: { from: "header:x-signature", parse: pairs, key: v1, encoding: hex }
    time: { from: "sig:ts", unit: auto, judged: when-configured }
    content:
      - "[[id:{query:data.id};]][[request-id:{header:x-request-id};]]ts:{ts};"
      - "[[id:{query:data.id|lower};]][[request-id:{header:x-request-id};]]ts:{ts};"
    algorithm: hmac-sha256
    # The unsigned body must name the object that the signed query names.
    agree: { "json:/data/id": "query:data.id" }

events:
  id: ["json:/id", "{json:/type}:{json:/data/id}:{json:/action}[[:{json:/date_created}]]"]
  type: ["json:/action", "json:/type"]
  # Both name the same object; the body's spelling is the API's.
  transaction: ["json:/data/id", "query:data.id"]
  biz-type:
    - { when: { "json:/type": ["chargebacks", "topic_chargebacks_wh"] }, value: text:dispute }
    - { when: { "json:/type": ["subscription*"] }, value: text:subscription }
  # The notification has no amount and its body is not signed, so effects come from a query.
  time: { value: "json:/date_created", unit: iso }
  digest: ["json:/type", "query:data.id"]
  test: [{ "json:/live_mode": "false" }]
  announces:
    - { when: { "event:type": "*chargeback*" }, money: out }
    # With access-token, the result of a query is stored in place of these.
    - { when: { "event:type": [payment, "payment.*"] }, money: unknown }
    - { when: { "event:type": order.processed }, money: in }
    - { when: { "event:type": [order.refunded, order.partially_refunded, order.charged_back] }, money: out }

answers:
  success: { status: 200 }

samples:
  - defaults: { type: payment.updated }
    query: "data.id=${transaction}&type=payment"
    headers: { Content-Type: application/json, x-request-id: "${nonce}", x-signature: "ts=${ts},v1=${signature}" }
    body: '{"id":"${event}","live_mode":true,"type":"payment","date_created":"${day}T00:00:00.000-03:00","user_id":"${order}","api_version":"v1","action":"${type}","data":{"id":"${transaction}"},"sample_amount":${amount}}'

page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  chargebacks: booked
  booking-en: "The webhook carries only an id, so the gateway stores it, queries the payment and delivers that instead. An approved payment is `paid` with its `transaction_amount` plus `shipping_amount`, and each approved refund is `refunded`. The status `charged_back` takes back the rest, and `reimbursed` returns it. A chargeback of another amount is reported. These webhooks count towards the rate limit for unsigned notifications. With `access-token: none`, and for the Orders API, payments are delivered without `effect` and reported."
  booking-zh: "webhook 只含 ID，网关先存储，再查询支付并投递查询结果。已批准的支付按 `transaction_amount` 加 `shipping_amount` 记为 `paid`，每笔已批准的退款记为 `refunded`。状态 `charged_back` 扣回剩余金额，`reimbursed` 则返还。金额不符的拒付只报告。这些 webhook 计入未签名通知的限流。设置 `access-token: none` 时，以及 Orders API 的事件，投递时不带 `effect`，并产生差异记录。"
  key-secrets-zh: "应用 webhook 的签名密钥（secret signature）"
  retries-for: 7d
  dashboard-en: Your integrations › the application › Webhooks › Configure notifications; reveal the secret signature. A URL given with a payment overrides it.
  dashboard-zh: 在 Your integrations 的应用 › Webhooks 中配置通知并查看密钥；付款时给出的 URL 优先生效。
  retries-en: after 15 minutes, 30 minutes, 6, 48 and 96 hours (another page says 5 and 45 minutes, 6 hours, 2 and 4 days)
  retries-zh: 15 分钟、30 分钟、6、48、96 小时后（另一页面说法不同）
  proven-en: tested against the official sdk-java, which accepts the generated requests; ids in upper case not tested against an SDK
  proven-zh: 与官方 sdk-java 对照：它验过此处生成的回调；大写编号仅按公式
  order: "external_reference, metadata.order_id"
  subscribe: "payment, topic_chargebacks_wh"
  key-access-token-zh: "应用的 access token，用于查询支付"
sources:
  - "signature: mercadopago/sdk-java WebhookSignatureValidator.java; mercadopago/sdk-nodejs src/utils/webhook; sdk-java issue 420"
  - "payments, refunds, chargebacks: mercadopago/sdk-nodejs src/clients"
  - "statuses: mercadopago.com/developers, Get payment status"
  - "customer: mercadopago/sdk-nodejs src/clients/payment"
