name: airwallex
title: Airwallex
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook subscription, from Developer › Webhooks

verify:
  # hyperswitch airwallex.rs: HMAC-SHA256 over the timestamp (milliseconds) and the body, without anything between.
  - mode: body
    signature: { from: "header:x-signature", encoding: hex }
    # Airwallex names no window; five minutes is this gateway's own.
    time: { from: "header:x-timestamp", unit: ms, past: 300s, future: 300s }
    content: "{ts}{body}"
    algorithm: hmac-sha256

events:
  id: json:/id
  type: json:/name
  order: ["json:/data/object/merchant_order_id", "json:/data/object/request_id"]
  transaction: json:/data/object/id
  status: json:/data/object/status
  biz-type:
    - { when: { "json:/name": "refund.*" }, value: text:refund }
    - { when: { "json:/name": ["payment_dispute.*", "dispute.*"] }, value: text:dispute }
    - { when: { "json:/name": ["payout.*", "transfer.*"] }, value: text:transfer }
  amount: { value: "json:/data/object/amount", currency: "json:/data/object/currency", unit: major }
  time: { value: "json:/created_at", unit: iso }
  digest: ["json:/account_id"]
  customer: ["json:/data/object/customer_id", "json:/data/object/customer/email", "json:/data/object/latest_payment_attempt/payment_method/card/billing/email"]
  effects:
    - { when: { "json:/name": payment_intent.succeeded }, kind: paid, reference: "json:/data/object/id" }
    - { when: { "event:type": ["refund.succeeded", "refund.settled"] }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:type": "refund.failed" }, kind: refund-reversed, reference: "event:transaction", reverses: "refunded:{event:transaction}" }
    # The amount is withdrawn when the dispute reaches the chargeback stage.
    - { when: { "event:type": ["*dispute.won", "*dispute.reversed", dispute.dispute_reversed] }, kind: chargeback-reversed, reference: "event:transaction", reverses: "charged-back:{event:transaction}" }
    - { when: { "event:type": ["*dispute.requires_response", "*dispute.challenged", "*dispute.pending_*", "*dispute.accepted", "*dispute.expired", "*dispute.lost", "dispute.dispute_*_by_merchant"], "json:/data/object/stage": [CHARGEBACK, PRE_ARBITRATION, ARBITRATION] }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": "*dispute.accepted", "json:/data/object/stage": PRE_CHARGEBACK }, kind: charged-back, reference: "event:transaction" }
  merchant: json:/account_id
  payment: ["json:/data/object/payment_intent_id", "json:/data/object/latest_successful_payment_intent_id", "event:transaction"]
  inherits-order: [{ "json:/data/object/payment_intent_id": "*", "json:/data/object/merchant_order_id": "" }]
  overrides:
    # Older API versions prefix the fields of a dispute.
    transaction: ["event:transaction", "json:/data/object/dispute_id"]
    amount:
      - { when: { "json:/data/object/dispute_amount": "*" }, value: "json:/data/object/dispute_amount", currency: "json:/data/object/dispute_currency", unit: major }
      - { when: { "event:type": "payment_intent.succeeded", "json:/data/object/captured_amount": "*" }, value: "json:/data/object/captured_amount", currency: "json:/data/object/currency", unit: major }
  announces:
    - { when: { "event:type": payment_link.paid, "json:/data/object/latest_successful_payment_intent_id": "*" }, money: in, reference: "event:payment" }
    # An accepted request for information becomes a refund, and a pre-chargeback is deducted only if it is accepted.
    - { when: { "json:/data/object/stage": [RFI, PRE_CHARGEBACK] }, money: nothing }
  restates:
    - { when: { "event:type": ["*dispute.challenged", "*dispute.pending_*", "*dispute.accepted", "*dispute.expired", "*dispute.lost"], "json:/data/object/stage": [CHARGEBACK, PRE_ARBITRATION, ARBITRATION] }, value: "json:/data/object/created_at", unit: iso }
    - { when: { "event:type": "*dispute.requires_response", "json:/data/object/stage": [PRE_ARBITRATION, ARBITRATION] }, value: "json:/data/object/created_at", unit: iso }
  no-movement:
    - { "event:type": [refund.received, refund.accepted, refund.created, refund.processing] }
    - { "event:type": [payment_intent.created, "payment_intent.requires_*", "payment_intent.pending*", payment_intent.updated, payment_intent.cancelled, payment_intent.payment_failed] }
    - { "event:type": ["payment_attempt.*", "payment_consent.*", "payment_method.*", "payment_link.*", "customer.*", "account.*", "balance.*", "deposit.*", "conversion.*", "issuing.*", "subscription.*", "invoice.*", "funds_split.*", "fraud.*", "pos.*", "global_account.*", "linked_account.*", "batch_transfers.*"] }

answers:
  # Only 200 counts as a success (airwallex.com/docs, webhooks overview).
  success: { status: 200 }

samples:
  - defaults: { type: payment_intent.succeeded, currency: USD }
    unit: major
    headers: { Content-Type: application/json, x-timestamp: "${ts}", x-signature: "${signature}" }
    body: '{"id":"${event}","name":"${type}","account_id":"acct_shop","created_at":"${day}T00:00:00+0000","data":{"object":{"id":"${transaction}","merchant_order_id":"${order}","amount":${amount},"currency":"${currency}","status":"SUCCEEDED"}}}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "payment_intent.succeeded, refund.succeeded, refund.settled, refund.failed, payment_dispute.requires_response, payment_dispute.accepted, payment_dispute.expired, payment_dispute.lost, payment_dispute.won, payment_dispute.reversed"
  key-secrets-zh: "webhook 订阅的密钥，见 Developer › Webhooks"
  retries-for: 7d
  dashboard-en: Developer › Webhooks › Add webhook; copy the secret key shown for it.
  dashboard-zh: 在 Developer › Webhooks 中添加 webhook，并复制其密钥。
  retries-en: for some days (unconfirmed, not documented in detail)
  retries-zh: 持续数天（未见详细文档）
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
  booking-en: "A dispute is booked from the `CHARGEBACK` stage on. One at the `PRE_CHARGEBACK` stage is booked if you accept it."
  booking-zh: "拒付自 `CHARGEBACK` 阶段起入账；`PRE_CHARGEBACK` 阶段的拒付在你接受后入账。"
sources:
  - "signature: juspay/hyperswitch airwallex.rs"
  - "event id, answer: airwallex.com/docs/developer-tools/webhooks"
  - "customer: airwallex.com/docs/api/payments/payment_intents; airwallex/paymentacceptance-plugin-magento; airwallex/airwallex-payment-android"
