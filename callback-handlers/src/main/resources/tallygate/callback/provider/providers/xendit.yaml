name: xendit
title: Xendit
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the webhook verification token of the account; the only proof there is, the body is not signed
  trust-unsigned-fields:
    kind: plain
    meaning: "true books events although the token only authenticates the sender and the body is not signed; default false"

verify:
  # docs.xendit.co: a fixed token in a header, one for the whole account and environment.
  - mode: token
    signature: { from: "header:x-callback-token", encoding: text }
    content: "{secret}"
    algorithm: equal

events:
  id: ["header:webhook-id", "{json:/event}:{json:/data/id}:{json:/data/status}", "{json:/id}:{json:/status}"]
  type: ["json:/event", "text:invoice"]
  order: ["json:/external_id", "json:/data/reference_id", "json:/data/external_id"]
  transaction: ["json:/data/payment_id", "json:/data/id", "json:/id"]
  status: ["json:/data/status", "json:/status"]
  biz-type:
    - { when: { "json:/event": ["refund.*", ewallet.refund] }, value: text:refund }
    - { when: { "json:/event": ["payout.*", "disbursement.*"] }, value: text:payout }
    - { when: { "json:/event": "recurring.*" }, value: text:subscription }
  # Major units; rupiah come without decimals.
  amount:
    - { value: ["json:/paid_amount", "json:/amount"], currency: ["json:/currency", "text:IDR"], unit: major }
    - { value: ["json:/data/amount", "json:/data/request_amount"], currency: "json:/data/currency", unit: major }
  time: { value: "json:/paid_at", unit: iso }
  digest: ["json:/data", "json:/payment_method"]
  customer: ["json:/payer_email", "json:/data/customer_id"]
  effects:
    - { when: { "key:trust-unsigned-fields": "true", "event:type": "invoice", "event:status": ["PAID", "SETTLED"] }, kind: paid, reference: "event:payment" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/callback_virtual_account_id": "*" }, kind: paid, reference: "json:/payment_id" }
    - { when: { "key:trust-unsigned-fields": "true", "event:type": ["payment.capture", "payment.succeeded", "ewallet.capture", "qr.payment"], "event:status": "SUCCEEDED" }, kind: paid, reference: "event:payment" }
    - { when: { "key:trust-unsigned-fields": "true", "event:type": ["refund.succeeded", "ewallet.refund"], "event:status": "SUCCEEDED" }, kind: refunded, reference: "json:/data/id" }
    - { when: { "key:trust-unsigned-fields": "true", "event:type": "ewallet.void", "event:status": "VOIDED" }, kind: payment-reversed, reference: "event:payment", reverses: "paid:{event:payment}" }
  payment: ["json:/data/payment_id", "json:/data/charge_id", "json:/payment_id", "json:/data/id", "json:/id"]
  references: ["json:/data/invoice_id", "json:/data/payment_request_id", "json:/credit_card_charge_id", "json:/id"]
  # A refund's reference_id is its own.
  inherits-order: [{ "key:trust-unsigned-fields": "true", "event:type": ["refund.*", ewallet.refund] }]
  overrides:
    amount:
      - { when: { "event:type": ewallet.refund }, value: "json:/data/refund_amount", currency: "json:/data/currency", unit: major }
      - { when: { "event:type": "ewallet.*" }, value: ["json:/data/capture_amount", "json:/data/charge_amount"], currency: "json:/data/currency", unit: major }
      - { when: { "json:/data/captures/0/capture_amount": "*", "json:/data/captures/1/capture_amount": "" }, value: "json:/data/captures/0/capture_amount", currency: "json:/data/currency", unit: major }
  restates:
    - { when: { "event:type": invoice, "event:status": SETTLED }, value: "json:/paid_at", unit: iso }
  no-movement:
    - { "event:status": [PENDING, EXPIRED, FAILED, ACTIVE, INACTIVE, AUTHORIZED, CANCELED, CANCELLED, REQUIRES_ACTION] }
    - { "event:type": ["payment_method.*", "payment_token.*", "payment_session.*", "recurring.*", "account.*"] }

samples:
  - defaults: { type: PAID, currency: IDR }
    unit: major
    headers: { Content-Type: application/json, webhook-id: "${event}", x-callback-token: "${signature}" }
    body: '{"id":"${transaction}","external_id":"${order}","user_id":"u1","payment_method":"BANK_TRANSFER","status":"${type}","merchant_name":"Shop","amount":${amount},"paid_amount":${amount},"paid_at":"${day}T00:00:00.000Z","currency":"${currency}"}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  subscribe: "invoice, payment.capture, payment.succeeded, ewallet.capture, qr.payment, refund.succeeded, ewallet.refund, ewallet.void"
  booking-en: "A refund takes the order of its payment. Multiple partial captures of one payment are not supported."
  booking-zh: "退款沿用原支付的订单号。不支持同一笔支付的多次部分请款。"
  key-secrets-zh: "账户的 webhook 校验 token；这是唯一的证明，报文体不签名"
  retries-for: 24h
  dashboard-en: Settings › Webhooks; the verification token is shown on the same page and is the same for every URL.
  dashboard-zh: 在 Settings › Webhooks 中填写；verification token 显示于同一页，所有 URL 共用。
  retries-en: up to six times, after 15 and 45 minutes, 2, 3, 6 and 12 hours
  retries-zh: 最多六次：15、45 分钟，2、3、6、12 小时
  proven-en: implemented from public descriptions; the body is not signed
  proven-zh: 仅按公式；内容未签名
sources:
  - "authentication, retries: docs.xendit.co, webhooks"
  - "customer: xendit/xendit-node InvoiceCallback, PaymentCallbackData"
