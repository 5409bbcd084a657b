name: iatapay
title: IATA Pay
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the client secret that signs webhooks

verify:
  # hyperswitch iatapay.rs: Base64 HMAC-SHA256 over the body in the Authorization header.
  - mode: body
    signature: { from: "header:Authorization", prefix: "IATAPAY-HMAC-SHA256 ", encoding: base64 }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: ["{json:/iataRefundId}:{json:/status}", "{json:/iataPaymentId}:{json:/status}"]
  type: json:/status
  order: ["json:/merchantPaymentId", "json:/merchantRefundId"]
  transaction: ["json:/iataRefundId", "json:/iataPaymentId"]
  status: json:/status
  biz-type:
    - { when: { "json:/iataRefundId": "*" }, value: text:refund }
  amount: { value: "json:/amount", currency: "json:/currency", unit: major }
  effects:
    - { when: { "json:/status": SETTLED, "json:/iataRefundId": "" }, kind: paid, reference: "json:/iataPaymentId" }
    - { when: { "json:/iataRefundId": "*", "event:status": "SETTLED" }, kind: refunded, reference: "event:transaction" }
  payment: "json:/iataPaymentId"
  inherits-order: [{ "json:/iataRefundId": "*", "json:/iataPaymentId": "*", "json:/merchantPaymentId": "" }]
  no-movement:
    - { "event:status": ["CREATED", "AUTHORIZED", "LOCKED", "CLEARED"] }
    - { "event:status": [INITIATED, FAILED, EXPIRED, BLOCKED, TOBEINVESTIGATED] }

samples:
  - defaults: { type: SETTLED, currency: EUR }
    unit: major
    headers: { Content-Type: application/json, Authorization: "IATAPAY-HMAC-SHA256 ${signature}" }
    body: '{"iataPaymentId":"${transaction}","merchantPaymentId":"${order}","status":"${type}","amount":${amount},"currency":"${currency}","merchantId":"${event}"}'

page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  key-secrets-zh: "用于签名 webhook 的 client secret"
  dashboard-en: the webhook URL of each payment request.
  dashboard-zh: 在每笔付款请求中填写 webhook URL。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch iatapay.rs"
