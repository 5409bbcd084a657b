name: paymongo
title: PayMongo
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook (whsk_…)

verify:
  # developers.paymongo.com/docs/securing-webhook: "t=…,te=…,li=…"; li counts for live events, te for test ones; the other is empty.
  - mode: live
    when: { "json:/data/attributes/livemode": "true" }
    signature: { from: "header:Paymongo-Signature", parse: pairs, key: li, encoding: hex }
    # The documentation leaves the window to the merchant.
    time: { from: "sig:t", unit: s, past: 300s, future: 300s }
    content: "{ts}.{body}"
    algorithm: hmac-sha256
  - mode: test
    when: { "json:/data/attributes/livemode": "!true" }
    signature: { from: "header:Paymongo-Signature", parse: pairs, key: te, encoding: hex }
    time: { from: "sig:t", unit: s, past: 300s, future: 300s }
    content: "{ts}.{body}"
    algorithm: hmac-sha256

events:
  id: json:/data/id
  type: json:/data/attributes/type
  order:
    - json:/data/attributes/data/attributes/external_reference_number
    - json:/data/attributes/data/attributes/metadata/order_id
    - json:/data/attributes/data/attributes/reference_number
  transaction: json:/data/attributes/data/id
  status: json:/data/attributes/data/attributes/status
  biz-type:
    - { when: { "json:/data/attributes/type": ["*refund*"] }, value: text:refund }
    - { when: { "json:/data/attributes/type": "payout.*" }, value: text:payout }
  amount: { value: "json:/data/attributes/data/attributes/amount", currency: "json:/data/attributes/data/attributes/currency", unit: minor }
  time: { value: "json:/data/attributes/created_at", unit: s }
  digest: ["json:/data/attributes/data"]
  customer: json:/data/attributes/data/attributes/billing/email
  effects:
    - { when: { "json:/data/attributes/type": payment.paid, "json:/data/attributes/data/attributes/status": paid }, kind: paid, reference: "json:/data/attributes/data/id" }
    - { when: { "event:type": "payment.refund*", "event:status": "succeeded", "json:/data/attributes/data/type": "refund" }, kind: refunded, reference: "event:transaction" }
  test: [{ "json:/data/attributes/livemode": "false" }]
  payment: ["json:/data/attributes/data/attributes/payment_id", "json:/data/attributes/data/attributes/payments/0/id", "json:/data/attributes/data/attributes/payments/0/data/id", "event:transaction"]
  announces:
    - { when: { "event:type": checkout_session.payment.paid, "json:/data/attributes/data/attributes/payments/0/attributes/status": paid }, money: in, reference: "event:payment" }
    - { when: { "event:type": link.payment.paid, "json:/data/attributes/data/attributes/payments/0/data/attributes/status": paid }, money: in, reference: "event:payment" }
    # The refund is booked from its own event.
    - { when: { "event:type": payment.refunded, "json:/data/attributes/data/type": payment }, money: out, reference: "text:*" }
  no-movement:
    - { "event:type": [payment.failed, source.chargeable, "checkout_session.*", "link.*", "qrph.*", "subscription.*"] }
    - { "event:type": "payment.refund*", "event:status": [pending, processing, failed] }

answers:
  # 200 to 209 with a JSON body (developers.paymongo.com, webhook key concepts).
  success: { status: 200, content-type: application/json, body: '{{"received":true}' }

samples:
  - mode: live
    defaults: { type: payment.paid, currency: PHP }
    headers: { Content-Type: application/json, Paymongo-Signature: "t=${ts},te=,li=${signature}" }
    body: '{"data":{"id":"${event}","type":"event","attributes":{"type":"${type}","livemode":true,"data":{"id":"${transaction}","type":"payment","attributes":{"amount":${amount},"currency":"${currency}","status":"paid","external_reference_number":"${order}"}},"previous_data":{},"created_at":${day-epoch},"updated_at":${day-epoch}}}}'

page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  subscribe: "payment.paid, payment.refunded, payment.refund.updated"
  key-secrets-zh: "webhook 的密钥（whsk_…）"
  retries-for: 3h
  dashboard-en: Developers › Webhooks › Create; the secret is shown there.
  dashboard-zh: 在 Developers › Webhooks 中创建，密钥显示于此。
  retries-en: twelve times at increasing intervals, 136.5 minutes in all; three events given up in a row disable the webhook
  retries-zh: 共十二次，间隔递增，总计 136.5 分钟；连续三个事件失败后停用 webhook
  proven-en: not tested against an SDK; implemented as documented
  proven-zh: 仅按文档公式
sources:
  - "signature: developers.paymongo.com/docs/securing-webhook; retries: developers.paymongo.com/docs/webhook-retry-logic"
  - "customer: paymongo/paymongo-php Payment, Billing"
