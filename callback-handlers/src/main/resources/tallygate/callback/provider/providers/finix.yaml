name: finix
title: Finix
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret signing key of the webhook

verify:
  # hyperswitch finix.rs: "timestamp=…, sig=…"; HMAC-SHA256 over timestamp, colon and body.
  - mode: body
    signature: { from: "header:Finix-Signature", parse: pairs, key: sig, encoding: hex }
    time: { from: "sig:timestamp", unit: s, past: 300s, future: 300s }
    content: "{ts}:{body}"
    algorithm: hmac-sha256

events:
  id: ["json:/id", "{json:/entity}.{json:/type}:{event:transaction}:{json:/occurred_at}"]
  type: "{json:/entity}.{json:/type}"
  # The object is in a list under the name of its kind.
  order: ["json:/_embedded/*/0/tags/order_id", "json:/_embedded/*/0/tags/order_number"]
  transaction: json:/_embedded/*/0/id
  status: json:/_embedded/*/0/state
  biz-type:
    - { when: { "json:/_embedded/*/0/type": REVERSAL }, value: text:refund }
    - { when: { "json:/entity": dispute }, value: text:dispute }
    - { when: { "json:/entity": settlement }, value: text:payout }
  amount: { value: "json:/_embedded/*/0/amount", currency: "json:/_embedded/*/0/currency", unit: minor }
  time: { value: "{json:/occurred_at}Z", unit: iso }
  effects:
    - { when: { "json:/entity": transfer, "json:/_embedded/*/0/type": DEBIT, "json:/_embedded/*/0/state": SUCCEEDED }, kind: paid, reference: "json:/_embedded/*/0/id" }
    - { when: { "json:/entity": transfer, "json:/_embedded/*/0/type": REVERSAL, "json:/_embedded/*/0/state": SUCCEEDED }, kind: refunded, reference: "json:/_embedded/*/0/id" }
    - { when: { "json:/entity": "transfer", "json:/_embedded/*/0/type": "DEBIT", "event:status": ["FAILED", "RETURNED"] }, kind: payment-reversed, reference: "event:transaction", reverses: "paid:{event:transaction}" }
  payment: ["json:/_embedded/*/0/parent_transfer", "json:/_embedded/*/0/transfer", "event:transaction"]
  no-movement:
    - { "event:status": [PENDING, CANCELED, UNKNOWN], "json:/entity": transfer }
    - { "event:status": FAILED, "json:/_embedded/*/0/type": REVERSAL }
    - { "json:/_embedded/*/0/type": [FEE, CREDIT, SETTLEMENT, RESERVE] }
    - { "json:/entity": "!transfer", "event:type": "!dispute.*" }

samples:
  - defaults: { type: updated, currency: USD }
    headers: { Content-Type: application/json, Finix-Signature: "timestamp=${ts}, sig=${signature}" }
    body: '{"id":"${event}","type":"${type}","entity":"transfer","occurred_at":"${day}T00:00:00.000000","webhook_id":"WHshop","_embedded":{"transfers":[{"id":"${transaction}","type":"DEBIT","amount":${amount},"currency":"${currency}","state":"SUCCEEDED","tags":{"order_id":"${order}"}}]}}'

page:
  support: payment-only
  refunds: booked
  chargebacks: reported
  key-secrets-zh: "webhook 的签名密钥"
  dashboard-en: Developers › Webhooks › Create; copy the signing key.
  dashboard-zh: 在 Developers › Webhooks 中创建并复制签名密钥。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch finix.rs"
