name: gocardless
title: GoCardless
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook endpoint

verify:
  # gocardless-pro-java Webhook.java (executed): hex HMAC-SHA256 over the body.
  - mode: body
    signature: { from: "header:Webhook-Signature", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  # Up to 250 events in any order; the webhook's own id is for debugging and never for deduplication.
  each: { list: /events }
  id: item:/id
  type: "{item:/resource_type}.{item:/action}"
  order: ["item:/resource_metadata/order_id", "item:/metadata/order_id"]
  transaction:
    - { when: { "item:/resource_type": payments }, value: "item:/links/payment" }
    - { when: { "item:/resource_type": refunds }, value: "item:/links/refund" }
    - { when: { "item:/resource_type": mandates }, value: "item:/links/mandate" }
    - { when: { "item:/resource_type": subscriptions }, value: "item:/links/subscription" }
    - { when: { "item:/resource_type": payouts }, value: "item:/links/payout" }
    - { when: { "item:/resource_type": billing_requests }, value: "item:/links/billing_request" }
    - { when: { "item:/resource_type": instalment_schedules }, value: "item:/links/instalment_schedule" }
    - item:/links/*
  status: item:/action
  biz-type:
    - { when: { "item:/resource_type": payments }, value: text:payment }
    - { when: { "item:/resource_type": refunds }, value: text:refund }
    - { when: { "item:/resource_type": mandates }, value: text:mandate }
    - { when: { "item:/resource_type": subscriptions }, value: text:subscription }
    - { when: { "item:/resource_type": payouts }, value: text:payout }
    - { when: { "item:/resource_type": "*" }, value: text:notice }
  # No amount: the resource must be fetched.
  time: { value: "item:/created_at", unit: iso }
  digest: ["item:/links", "item:/details"]
  effects:
    # A confirmed payment can fail late, be retried and be confirmed again, all under one id.
    - { when: { "event:type": "payments.confirmed" }, kind: paid, reference: "event:transaction", basis: "latest-state" }
    - { when: { "event:type": "payments.failed" }, kind: payment-reversed, reference: "{event:transaction}:{item:/id}", basis: "latest-state" }
    - { when: { "event:type": "payments.charged_back" }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": "payments.chargeback_cancelled" }, kind: chargeback-reversed, reference: "event:transaction", reverses: "charged-back:{event:transaction}" }
    - { when: { "event:type": "refunds.paid" }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:type": "refunds.failed" }, kind: refund-reversed, reference: "event:transaction", reverses: "refunded:{event:transaction}" }
  payment: item:/links/payment
  no-movement:
    - { "event:type": ["refunds.created", "refunds.cancelled", "refunds.refund_settled", "payments.chargeback_settled"] }
    - { "event:type": [payments.created, payments.submitted, "payments.customer_approval_*", payments.cancelled, payments.paid_out, payments.late_failure_settled, payments.resubmission_requested, "payments.surcharge_fee_*"] }
    - { "item:/resource_type": "!payments", "event:type": "!refunds.*" }

answers:
  success: { status: 204 }
  # GoCardless' own status for a bad signature.
  refuse: { status: 498 }

samples:
  - defaults: { type: confirmed }
    headers: { Content-Type: application/json, Origin: "https://api.gocardless.com", Webhook-Signature: "${signature}" }
    body: '{"events":[{"id":"${event}","created_at":"${day}T00:00:00.000Z","resource_type":"payments","action":"${type}","links":{"payment":"${transaction}"},"details":{"origin":"gocardless","cause":"payment_confirmed","description":"${amount}"},"metadata":{},"resource_metadata":{"order_id":"${order}"}}],"meta":{"webhook_id":"WB${nonce}"}}'

page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  chargebacks: booked
  booking-en: "Events have no amount, so the gateway queries it. A payment can fail after confirmation and be confirmed again; the latest event counts."
  booking-zh: "事件不含金额，由网关查询获得。支付确认后仍可能失败并再次确认，以最新事件为准。"
  key-secrets-zh: "webhook 端点的密钥"
  retries-for: 3d
  dashboard-en: Developers › Create › Webhook endpoint; copy its secret.
  dashboard-zh: 在 Developers › Create › Webhook endpoint 中创建并复制密钥。
  retries-en: up to eight times at increasing intervals (1, 2, 10 minutes and so on)
  retries-zh: 最多八次，间隔递增（1、2、10 分钟……）
  proven-en: tested against the official gocardless-pro, which accepts and rejects the same generated requests
  proven-zh: 与官方 gocardless-pro 对照：它验过此处生成的回调，对不真的判断一致
sources:
  - "signature, event ids: gocardless/gocardless-pro-java Webhook.java and tests"
  - "answers: developer.gocardless.com; retries: support.gocardless.com 360000989989"
