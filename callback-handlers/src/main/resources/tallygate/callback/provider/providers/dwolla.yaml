name: dwolla
title: Dwolla
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret given when the webhook subscription was created

verify:
  # hyperswitch dwolla.rs: hex HMAC-SHA256 over the body. The older SHA-1 header is ignored.
  - mode: body
    signature: { from: "header:X-Request-Signature-SHA-256", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: json:/id
  type: json:/topic
  transaction: json:/resourceId
  biz-type:
    - { when: { "json:/topic": ["*transfer*"] }, value: text:transfer }
    - { when: { "json:/topic": ["customer_*"] }, value: text:customer }
    - { when: { "json:/topic": "*" }, value: text:notice }
  time: { value: "json:/timestamp", unit: iso }

samples:
  - defaults: { type: transfer_completed }
    headers: { Content-Type: application/json, X-Dwolla-Topic: "${type}", X-Request-Signature-SHA-256: "${signature}" }
    body: '{"id":"${event}","resourceId":"${transaction}","topic":"${type}","timestamp":"${day}T00:00:00.000Z","_links":{}}'

page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  booking-en: "Events have no amount. Fetch the payment from the provider's API in your receiver."
  booking-zh: "事件不含金额，请在接收方通过渠道 API 查询支付。"
  key-secrets-zh: "创建 webhook 订阅时给出的密钥"
  dashboard-en: POST /webhook-subscriptions with the URL and a secret of your own.
  dashboard-zh: 通过 POST /webhook-subscriptions 创建订阅，密钥自定。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch dwolla.rs"
