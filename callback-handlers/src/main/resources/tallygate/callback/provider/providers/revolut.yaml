name: revolut
title: Revolut (Merchant and Business)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signing secret of the webhook (wsk_…, the whole text)

verify:
  # developer.revolut.com, verify the payload signature, test vector: HMAC-SHA256 over "v1", time and body with dots between;
  # several signatures while a rotated secret is still valid.
  - mode: v1
    signature: { from: "header:Revolut-Signature", parse: pairs, key: v1, encoding: hex }
    # Five minutes is what the documentation advises.
    time: { from: "header:Revolut-Request-Timestamp", unit: ms, past: 300s, future: 300s }
    content: "v1.{ts}.{body}"
    algorithm: hmac-sha256

events:
  # No event id: an order's event (Merchant), or object, event and time (Business).
  id: ["{json:/order_id}:{json:/event}", "{json:/data/id}:{json:/event}:{json:/timestamp}"]
  type: json:/event
  order: json:/merchant_order_ext_ref
  transaction: ["json:/order_id", "json:/data/id"]
  status: ["json:/data/new_state", "json:/data/state"]
  biz-type:
    - { when: { "json:/event": "ORDER_*" }, value: text:payment }
    - { when: { "json:/event": "PAYOUT_*" }, value: text:payout }
    - { when: { "json:/event": "DISPUTE_*" }, value: text:dispute }
    - { when: { "json:/event": "SUBSCRIPTION_*" }, value: text:subscription }
    - { when: { "json:/event": ["Transaction*", "PayoutLink*"] }, value: text:transfer }
  # No amount in the notification: fetch the order.
  time: { value: "json:/timestamp", unit: iso }
  digest: ["json:/data"]
  effects:
    - { when: { "json:/event": ORDER_COMPLETED }, kind: paid, reference: "json:/order_id" }
  no-movement:
    - { "event:type": ["DISPUTE_UNDER_REVIEW"] }
    - { "event:type": [ORDER_AUTHORISED, ORDER_CANCELLED, ORDER_FAILED, "ORDER_PAYMENT_*", "ORDER_INCREMENTAL_AUTHORISATION_*", "SUBSCRIPTION_*"] }

samples:
  - defaults: { type: ORDER_COMPLETED }
    headers: { Content-Type: application/json, Revolut-Request-Timestamp: "${ts}", Revolut-Signature: "v1=${signature}" }
    body: '{"event":"${type}","order_id":"${transaction}","merchant_order_ext_ref":"${order}"}'

page:
  support: payment-only
  needs-api: yes
  refunds: booked
  chargebacks: reported
  booking-en: "The webhook has no amount and looks the same for payments and refunds, so the gateway stores it, queries the order and delivers that instead: a payment is `paid` with the order's `amount`, a refund is `refunded` for the original order. Chargebacks are reported. Revolut's specification does not say whether a partial capture lowers `amount`; check that in the sandbox. These webhooks count towards the rate limit for unsigned notifications.\n\nWith `api-key: none`, every `ORDER_COMPLETED` is delivered with a `paid` `effectKey` but no `effect`, even for a refund. Your receiver must then fetch the order, check its `type` and book it once per key."
  booking-zh: "webhook 不含金额，且支付与退款格式相同，因此网关先存储它，再查询订单并投递查询结果：支付按订单的 `amount` 记为 `paid`，退款记为原订单的 `refunded`。拒付只报告。Revolut 的规范未说明部分请款是否会调低 `amount`，请在沙箱中确认。这些 webhook 计入无签名通知的限流。\n\n设置 `api-key: none` 时，每个 `ORDER_COMPLETED`（包括退款）都带 `paid` 的 `effectKey` 而不带 `effect`。接收方须自行查询订单、检查 `type`，每个键只入账一次。"
  key-secrets-zh: "webhook 的签名密钥（wsk_…，整段文本）"
  retries-for: 1h
  subscribe: "ORDER_COMPLETED"
  key-api-key-zh: "Merchant API 的 secret key，用于查询已完成的订单"
  dashboard-en: POST /webhooks of the Merchant or Business API; the signing secret is in its response.
  dashboard-zh: 通过 Merchant 或 Business API 的 POST /webhooks 创建，签名密钥在响应中。
  retries-en: three more attempts 10 minutes apart (unconfirmed)
  retries-zh: 间隔 10 分钟再试三次（未经核实）
  proven-en: the documentation's expected signature; not part of the test suite
  proven-zh: 文档中的已知结果；本构建的测试未运行
sources:
  - "signature: developer.revolut.com/docs, verify the payload signature"
  - "refunds: developer.revolut.com/docs/guides/merchant/operations/refunds"
  - "orders: revolut-engineering/revolut-openapi merchant-2024-09-01"
  - "customer: revolut-engineering/revolut-openapi merchant-2024-09-01"
