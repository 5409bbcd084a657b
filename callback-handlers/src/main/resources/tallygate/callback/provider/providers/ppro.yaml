name: ppro
title: PPRO
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the webhook secret

verify:
  # hyperswitch-prism ppro.rs: SHA-256 over body, a dot and the secret.
  - mode: body
    signature: { from: "header:Webhook-Signature", encoding: hex }
    content: "{body}.{secret}"
    algorithm: sha256

events:
  # CloudEvents.
  id: json:/id
  type: json:/type
  order: ["json:/data/merchantPaymentChargeReference", "json:/data/merchantReference"]
  transaction: ["json:/data/paymentChargeId", "json:/data/paymentAgreementId", "json:/data/refundId"]
  status: ["json:/data/paymentChargeStatus", "json:/data/status"]
  biz-type:
    - { when: { "json:/type": "*REFUND*" }, value: text:refund }
    - { when: { "json:/type": "PAYMENT_AGREEMENT*" }, value: text:mandate }
  amount: { value: "json:/data/amount/value", currency: "json:/data/amount/currency", unit: minor }
  time: { value: "json:/time", unit: iso }
  digest: ["json:/data"]
  announces:
    - { when: { "event:type": ["*DISPUTE*", "*CHARGEBACK*", "*chargeback*"] }, money: out }
  no-movement:
    - { "event:type": ["*_PENDING", "*_FAILED"] }

samples:
  - defaults: { type: PAYMENT_CHARGE_CAPTURE_SUCCEEDED, currency: EUR }
    headers: { Content-Type: application/json, Webhook-Signature: "${signature}" }
    body: '{"specversion":"1.0","type":"${type}","source":"https://api.eu.ppro.com","id":"${event}","time":"${day}T00:00:00Z","data":{"paymentChargeId":"${transaction}","merchantPaymentChargeReference":"${order}","amount":{"value":${amount},"currency":"${currency}"},"paymentChargeStatus":"CAPTURED"}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: reported
  key-secrets-zh: "webhook 密钥"
  dashboard-en: the webhook URL of the payment charge or of the account.
  dashboard-zh: 在付款请求或账户设置中填写 webhook URL。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch-prism ppro.rs"
