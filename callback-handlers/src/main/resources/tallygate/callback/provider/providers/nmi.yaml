name: nmi
title: NMI
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signing key of the webhook

verify:
  # hyperswitch nmi.rs: "t=…,s=…"; HMAC-SHA256 over t, a dot and the body. t is a nonce, not a time.
  - mode: body
    signature: { from: "header:Webhook-Signature", parse: match, pattern: "^t=(?<t>.*),s=(?<sig>.*)$", encoding: hex }
    content: "{sig:t}.{body}"
    algorithm: hmac-sha256

events:
  id: json:/event_id
  type: json:/event_type
  order: json:/event_body/order_id
  transaction: json:/event_body/transaction_id
  status: json:/event_body/condition
  biz-type:
    - { when: { "json:/event_type": ["transaction.refund.*", "transaction.credit.*", "transaction.void.*"] }, value: text:refund }
    - { when: { "json:/event_type": "recurring.*" }, value: text:subscription }
    - { when: { "json:/event_type": "chargeback.*" }, value: text:dispute }
    - { when: { "json:/event_type": "settlement.*" }, value: text:payout }
  amount: { value: ["json:/event_body/action/amount", "json:/event_body/requested_amount"], currency: "json:/event_body/currency", unit: major }
  digest: ["json:/event_body"]
  customer: ["json:/event_body/customerid", "json:/event_body/billing_address/email"]
  effects:
    - { when: { "json:/event_type": transaction.sale.success }, kind: paid, reference: "json:/event_body/transaction_id" }
    - { when: { "json:/event_type": transaction.capture.success }, kind: captured, reference: "json:/event_body/transaction_id" }
    - { when: { "json:/event_type": transaction.refund.success }, kind: refunded, reference: "json:/event_body/transaction_id" }
    - { when: { "event:type": [transaction.void.success, transaction.check.status.return, transaction.check.status.latereturn] }, kind: payment-reversed, reference: "event:transaction", reverses: "collected:{event:transaction}" }
  payment: "event:transaction"
  test: [{ "json:/event_body/features/is_test_mode": "true" }]
  overrides:
    # A return takes back the whole debit.
    amount: { when: { "event:type": [transaction.check.status.return, transaction.check.status.latereturn] }, value: "json:/event_body/requested_amount", currency: "json:/event_body/currency", unit: major }
  announces:
    - { when: { "event:type": [transaction.credit.success, transaction.check.status.return, transaction.check.status.latereturn] }, money: out }
  no-movement:
    - { "event:type": ["transaction.*.unknown"] }
    - { "event:type": ["transaction.*.failure", "transaction.auth.*", "transaction.validate.*", transaction.check.status.settle, "recurring.*", "acu.*"] }

answers:
  success: { status: 200 }

samples:
  - defaults: { type: transaction.sale.success, currency: USD }
    unit: major
    headers: { Content-Type: application/json, Webhook-Signature: "t=${nonce},s=${signature}" }
    body: '{"event_id":"${event}","event_type":"${type}","event_body":{"merchant":{"id":"1234"},"transaction_id":"${transaction}","order_id":"${order}","condition":"pendingsettlement","action":{"amount":"${amount}","success":"1"},"currency":"${currency}"}}'

page:
  support: payment-only
  refunds: booked
  chargebacks: reported
  booking-en: "A sale is booked when it is approved, before settlement; this includes ACH debits. A void or an ACH return reverses it. Chargebacks are reported. A voided refund is reported, and stays booked until you void it in the ledger."
  booking-zh: "销售（含 ACH 扣款）在批准时即入账，不等待结算；撤销或 ACH 退票时冲正。拒付只报告。退款被撤销时只报告，需在账本中手动作废该笔退款。"
  subscribe: "transaction.sale.success, transaction.capture.success, transaction.refund.success, transaction.void.success, transaction.check.status.return, transaction.check.status.latereturn"
  key-secrets-zh: "webhook 的签名密钥"
  retries-for: 3d
  dashboard-en: Settings › Webhooks; the signing key is shown there.
  dashboard-zh: 在 Settings › Webhooks 中添加，签名密钥显示于此。
  retries-en: twenty attempts in 3 days
  retries-zh: 3 天内二十次
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch nmi.rs; retries: docs.nmi.com/reference/retry-logic"
  - "customer: the sample events of public integrations"
