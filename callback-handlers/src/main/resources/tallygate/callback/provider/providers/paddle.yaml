name: paddle
title: Paddle Billing
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret key of the notification destination (pdl_ntfset_…, the whole text)

verify:
  # paddle-node-sdk, paddle-python-sdk, paddle-php-sdk (executed): "ts=…;h1=…", several h1 during a rotation, unknown keys ignored.
  - mode: h1
    signature: { from: "header:Paddle-Signature", parse: pairs, pair-separator: ";", key: h1, encoding: hex }
    # All three libraries allow 5 seconds of age; the time of arrival is what counts here, not that of processing.
    time: { from: "sig:ts", unit: s, past: 5s, future: 300s }
    content: "{ts}:{body}"
    algorithm: hmac-sha256

events:
  # notification_id belongs to the destination, event_id to the event.
  id: json:/event_id
  type: json:/event_type
  order: ["json:/data/custom_data/order_id", "json:/data/custom_data/orderId"]
  transaction: json:/data/id
  status: json:/data/status
  biz-type:
    - { when: { "json:/data/action": "chargeback*" }, value: text:dispute }
    - { when: { "json:/event_type": "adjustment.*" }, value: text:refund }
    - { when: { "json:/event_type": "subscription.*" }, value: text:subscription }
    - { when: { "json:/event_type": ["customer.*", "address.*", "business.*"] }, value: text:customer }
    - { when: { "json:/event_type": "payout.*" }, value: text:payout }
    - { when: { "json:/event_type": ["product.*", "price.*", "discount.*", "report.*"] }, value: text:notice }
  amount: { value: ["json:/data/details/totals/total", "json:/data/totals/total"], currency: ["json:/data/currency_code", "json:/data/details/totals/currency_code"], unit: minor }
  time: { value: "json:/occurred_at", unit: iso }
  digest: ["json:/occurred_at", "json:/data"]
  customer: ["json:/data/customer_id", "json:/data/payments/0/method_details/paypal/email"]
  effects:
    - { when: { "json:/event_type": [transaction.paid, transaction.completed] }, kind: paid, reference: "json:/data/id" }
    - { when: { "event:type": "adjustment.*", "event:status": "approved", "json:/data/action": ["refund"] }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:type": "adjustment.*", "event:status": "approved", "json:/data/action": ["chargeback", "chargeback_warning"] }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": "adjustment.*", "event:status": "approved", "json:/data/action": ["chargeback_reverse", "chargeback_warning_reverse"] }, kind: chargeback-reversed, reference: "event:transaction" }
  payment:
    - json:/data/transaction_id
    - { when: { "event:type": "transaction.*" }, value: "json:/data/id" }
  overrides:
    # The total includes what the customer's credit balance pays, and is negative for a downgrade.
    amount: { when: { "event:type": "transaction.*", "json:/data/details/totals/grand_total": "*" }, value: "json:/data/details/totals/grand_total", currency: ["json:/data/currency_code", "json:/data/details/totals/currency_code"], unit: minor }
  test: [{ "json:/event_id": "ntfsimevt_*" }]
  restates:
    # Only a refund waits for approval, so that its update is news.
    - { when: { "event:type": adjustment.updated, "event:status": approved, "json:/data/action": "chargeback*" }, value: "json:/data/created_at", unit: iso }
  no-movement:
    # A reversal is an adjustment of its own.
    - { "event:status": ["pending_approval", "rejected", "reversed"] }
    - { "json:/data/action": [credit, credit_reverse] }
    - { "event:type": [transaction.created, transaction.ready, transaction.billed, transaction.updated, transaction.revised, transaction.past_due, transaction.payment_failed, transaction.canceled, "subscription.*", "product.*", "price.*", "discount*", "report.*", "payment_method.*", "api_key*", "client_token.*"] }

samples:
  - defaults: { type: transaction.completed, currency: USD }
    headers: { Content-Type: application/json, Paddle-Signature: "ts=${ts};h1=${signature}" }
    body: '{"event_id":"${event}","event_type":"${type}","occurred_at":"${day}T00:00:00.000000Z","notification_id":"ntf_${nonce}","data":{"id":"${transaction}","status":"completed","custom_data":{"order_id":"${order}"},"currency_code":"${currency}","details":{"totals":{"total":"${amount}","currency_code":"${currency}"}}}}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "transaction.paid, transaction.completed, adjustment.created, adjustment.updated"
  booking-en: "The booked amount is `grand_total`: what the customer paid, with tax and after any credit balance. Credit adjustments move no money."
  booking-zh: "入账金额为 `grand_total`，即客户实付的含税金额，已扣除信用余额。credit 类调整不产生资金变动。"
  key-secrets-zh: "通知目的地的密钥（pdl_ntfset_…，整段文本）"
  retries-for: 3d
  dashboard-en: Developer Tools › Notifications › New destination; copy its secret key.
  dashboard-zh: 在 Developer Tools › Notifications 中新建 destination 并复制其密钥。
  retries-en: 60 times over 3 days live, 3 times over 15 minutes in the sandbox
  retries-zh: 生产环境 3 天内 60 次，沙箱 15 分钟内 3 次
  proven-en: follows the algorithm of the official Node, Python and PHP libraries; not part of the test suite
  proven-zh: 官方 Node、Python、PHP 库 的公式；本构建的测试未运行该库
sources:
  - "signature, window: PaddleHQ/paddle-node-sdk, paddle-python-sdk tests, paddle-php-sdk"
  - "retries: developer.paddle.com"
  - "customer: PaddleHQ/paddle-node-sdk src/notifications/types"
