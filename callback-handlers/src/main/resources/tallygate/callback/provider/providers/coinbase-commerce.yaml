name: coinbase-commerce
title: Coinbase Commerce
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the webhook shared secret, from Settings › Notifications

verify:
  # coinbase-commerce-node lib/Webhook.js (executed): hex HMAC-SHA256 over the body.
  - mode: body
    signature: { from: "header:X-CC-Webhook-Signature", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  # The outer id and attempt_number belong to the delivery and change with it.
  id: json:/event/id
  type: json:/event/type
  order: ["json:/event/data/metadata/order_id", "json:/event/data/metadata/orderId"]
  transaction: json:/event/data/code
  status: json:/event/data/timeline/-/status
  amount: { value: "json:/event/data/pricing/local/amount", currency: "json:/event/data/pricing/local/currency", unit: major }
  time: { value: "json:/event/created_at", unit: iso }
  effects:
    - { when: { "json:/event/type": "charge:confirmed" }, kind: paid, reference: "json:/event/data/code" }
  announces:
    - { when: { "event:type": ["charge:delayed", "charge:resolved"] }, money: in, reference: "text:*" }
  no-movement:
    - { "event:type": ["charge:created", "charge:pending", "charge:failed"] }

samples:
  - defaults: { type: "charge:confirmed", currency: USD }
    unit: major
    headers: { Content-Type: application/json, X-CC-Webhook-Signature: "${signature}" }
    body: '{"id":${delivery},"scheduled_for":"${iso}","attempt_number":${delivery},"event":{"id":"${event}","type":"${type}","api_version":"2018-03-22","created_at":"${day}T00:00:00Z","data":{"code":"${transaction}","metadata":{"order_id":"${order}"},"pricing_type":"fixed_price","pricing":{"local":{"amount":"${amount}","currency":"${currency}"}},"timeline":[{"time":"${day}T00:00:00Z","status":"COMPLETED"}]}}}'

page:
  support: payment-only
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  subscribe: "charge:confirmed"
  key-secrets-zh: "webhook 共享密钥，见 Settings › Notifications"
  retries-for: 3d
  booking-en: "The price of the charge is booked. `charge:delayed` and `charge:resolved` are reported instead of booked, because the amount received may differ."
  booking-zh: "按 charge 的标价入账。`charge:delayed` 与 `charge:resolved` 的实收金额可能不同，因此只报告。"
  dashboard-en: Settings › Notifications › Add an endpoint; show the shared secret.
  dashboard-zh: 在 Settings › Notifications 中添加端点并查看共享密钥。
  retries-en: up to 3 days, at most an hour apart
  retries-zh: 最长 3 天，间隔最多一小时
  proven-en: follows the algorithm of the official coinbase-commerce-node library; not part of the test suite
  proven-zh: 官方 coinbase-commerce-node 库 的公式；本构建的测试未运行该库
sources:
  - "signature, event id: coinbase/coinbase-commerce-node lib/Webhook.js and tests"
  - "retries: docs.cdp.coinbase.com/commerce"
