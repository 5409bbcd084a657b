name: payload
title: Payload
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook

verify:
  # hyperswitch payload.rs: hex HMAC-SHA256 over the body after "sha256=".
  - mode: body
    signature: { from: "header:X-Payload-Signature", prefix: "sha256=", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: ["json:/id", "{json:/trigger}:{json:/triggered_on/id}"]
  type: json:/trigger
  order: ["json:/triggered_on/order_number", "json:/triggered_on/value/order_number"]
  transaction: ["json:/triggered_on/id", "json:/triggered_on/transaction_id"]
  status: ["json:/triggered_on/status", "json:/triggered_on/value/status"]
  biz-type:
    - { when: { "json:/trigger": ["refund"] }, value: text:refund }
    - { when: { "json:/trigger": ["chargeback*"] }, value: text:dispute }
    - { when: { "json:/trigger": ["payout*", "deposit*"] }, value: text:payout }
  amount: { value: ["json:/triggered_on/amount", "json:/triggered_on/value/amount"], currency: "text:USD", unit: major }
  digest: ["json:/triggered_on"]

samples:
  - defaults: { type: processed, currency: USD }
    unit: major
    headers: { Content-Type: application/json, X-Payload-Signature: "sha256=${signature}" }
    body: '{"object":"webhook_trigger","trigger":"${type}","webhook_id":"wbk_shop","triggered_on":{"id":"${transaction}","object":"transaction","order_number":"${order}","amount":${amount},"status":"processed","attrs":"${event}"}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: reported
  key-secrets-zh: "webhook 的密钥"
  dashboard-en: Developers › Webhooks; set the URL and a secret.
  dashboard-zh: 在 Developers › Webhooks 中填写 URL 与密钥。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch payload.rs"
