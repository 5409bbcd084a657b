name: noon
title: Noon Payments
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the webhook signing key

verify:
  # hyperswitch noon.rs: HMAC-SHA512 over five values joined by commas, Base64 in the body.
  - mode: fields
    signature: { from: "json:/signature", encoding: base64 }
    content: "{json:/orderId},{json:/orderStatus},{json:/eventId},{json:/eventType},{json:/timeStamp}"
    algorithm: hmac-sha512

events:
  id: json:/eventId
  type: json:/eventType
  order: json:/merchantOrderReference
  transaction: json:/orderId
  status: json:/orderStatus
  biz-type:
    - { when: { "json:/eventType": ["Refund*", "Reverse*"] }, value: text:refund }
  time: { value: "json:/timeStamp", unit: iso }
  announces:
    - { when: { "event:type": ["*chargeback*", "*Chargeback*"] }, money: out }

samples:
  - defaults: { type: Capture }
    headers: { Content-Type: application/json }
    body: '{"orderId":${transaction},"orderStatus":"CAPTURED","eventId":"${event}","eventType":"${type}","timeStamp":"${day}T00:00:00.000Z","signature":"${signature}"}'

page:
  support: signature-only
  refunds: reported
  chargebacks: not-sent
  booking-en: "Events have no amount. Fetch the payment from the provider's API in your receiver."
  booking-zh: "事件不含金额，请在接收方通过渠道 API 查询支付。"
  key-secrets-zh: "webhook 签名密钥"
  dashboard-en: Settings › Webhooks in the Noon portal.
  dashboard-zh: 在 Noon 门户的 Settings › Webhooks 中填写。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch noon.rs"
