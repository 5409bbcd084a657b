name: checkout-com
title: Checkout.com
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signature key of the webhook in the workflow

verify:
  # checkout.com/docs/workflows and hyperswitch checkout.rs: hex HMAC-SHA256 over the body.
  - mode: body
    signature: { from: "header:Cko-Signature", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: json:/id
  type: json:/type
  order: json:/data/reference
  transaction: ["json:/data/id", "json:/data/payment_id"]
  status: json:/data/response_summary
  biz-type:
    - { when: { "json:/type": "payment_refund*" }, value: text:refund }
    - { when: { "json:/type": "dispute_*" }, value: text:dispute }
    - { when: { "json:/type": ["payment_payout*", "payout_*"] }, value: text:payout }
  # docs: amounts in minor units; CLP is written with two decimals.
  amount: { value: "json:/data/amount", currency: "json:/data/currency", unit: minor, decimals: { CLP: 2 } }
  time: { value: "json:/created_on", unit: iso }
  digest: ["json:/data"]
  customer: ["json:/data/customer/id", "json:/data/customer/email"]
  effects:
    - { when: { "json:/type": payment_approved }, kind: authorised, reference: "json:/data/id" }
    - { when: { "json:/type": payment_captured }, kind: captured, reference: "json:/data/action_id" }
    - { when: { "json:/type": payment_refunded }, kind: refunded, reference: "json:/data/action_id" }
    - { when: { "event:type": "payment_returned" }, kind: payment-reversed, reference: ["json:/data/action_id", "json:/data/id"], reverses: "text:captured:*" }
    - { when: { "event:type": ["dispute_received", "dispute_evidence_required", "dispute_lost", "dispute_accepted", "dispute_expired", "dispute_arbitration_lost"] }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": dispute_resolved, "json:/data/resolved_reason": rapid_dispute_resolution }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": ["dispute_won", "dispute_canceled", "dispute_resolved", "dispute_arbitration_won"] }, kind: chargeback-reversed, reference: "event:transaction", reverses: "charged-back:{event:transaction}" }
  payment: ["json:/data/payment_id", "json:/data/id"]
  overrides:
    order: json:/data/payment_reference
  announces:
    - { when: { "event:type": payment_returned }, money: out }
  restates:
    - { when: { "event:type": [dispute_lost, dispute_accepted, dispute_expired, dispute_arbitration_lost] }, value: "json:/data/date", unit: iso }
  no-movement:
    - { "event:type": ["dispute_evidence_*", "dispute_arbitration_sent_to_scheme"] }
    - { "event:type": [payment_declined, payment_pending, payment_expired, payment_canceled, payment_voided, payment_void_declined, payment_capture_declined, payment_capture_pending, payment_refund_declined, payment_refund_pending, "payment_authorization_increment*", payment_authentication_failed, payment_retry_scheduled, payment_compliance_review, "card_*", "authentication_*", fraud_reported, "source_*", "network_token_*", "report_*", "reports_*", "entity_*", "sub_entity_*", "vmss_*", "match_*"] }

samples:
  - defaults: { type: payment_captured, currency: USD }
    headers: { Content-Type: application/json, Cko-Signature: "${signature}" }
    body: '{"id":"${event}","source":"gateway","type":"${type}","version":"1.0.33","created_on":"${day}T00:00:00Z","data":{"id":"${transaction}","action_id":"act_${event}","reference":"${order}","amount":${amount},"currency":"${currency}","response_code":"10000","response_summary":"Approved"}}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "payment_approved, payment_captured, payment_refunded, payment_returned, dispute_received, dispute_evidence_required, dispute_lost, dispute_accepted, dispute_expired, dispute_won, dispute_canceled, dispute_resolved, dispute_arbitration_won, dispute_arbitration_lost"
  booking-en: "An order is paid by `payment_captured`, which is also sent for automatic captures. Rapid Dispute Resolution pays the buyer back, so it counts as a chargeback. Other resolved disputes count as won."
  booking-zh: "订单按 `payment_captured` 入账，自动请款也会发送该事件。快速争议解决（RDR）会把款项退给买家，因此记为拒付；其他自动解决的拒付视为胜诉。"
  key-secrets-zh: "工作流中 webhook 的签名密钥"
  dashboard-en: Developers › Webhooks (workflows) › Add; set a signature key.
  dashboard-zh: 在 Developers › Webhooks（workflows）中添加，并设置签名密钥。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as documentation and public integrations give it
  proven-zh: 仅按文档与公开集成的公式
sources:
  - "signature: checkout.com/docs/workflows/set-up-your-webhook-receiver; juspay/hyperswitch checkout.rs"
  - "customer: checkout.com/docs/workflows/webhook-event-types/payment_approved"
