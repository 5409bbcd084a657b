name: square
title: Square
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signature key of the webhook subscription

verify:
  # square-java-sdk WebhooksHelper (executed): Base64 HMAC-SHA256 over the notification URL as it is registered, and the body. The
  # SHA-1 header is ignored. Behind a proxy set public-url.
  - mode: url and body
    signature: { from: "header:x-square-hmacsha256-signature", encoding: base64 }
    content: "{url}{body}"
    algorithm: hmac-sha256

events:
  id: json:/event_id
  type: json:/type
  order:
    - json:/data/object/payment/reference_id
    - json:/data/object/payment/order_id
    - json:/data/object/refund/order_id
    - json:/data/object/*/order_id
  transaction: ["json:/data/id", "json:/data/object/*/id"]
  status: ["json:/data/object/payment/status", "json:/data/object/refund/status", "json:/data/object/*/status"]
  biz-type:
    - { when: { "json:/type": "refund.*" }, value: text:refund }
    - { when: { "json:/type": "dispute.*" }, value: text:dispute }
    - { when: { "json:/type": "payout.*" }, value: text:payout }
    - { when: { "json:/type": "invoice.*" }, value: text:invoice }
    - { when: { "json:/type": "subscription.*" }, value: text:subscription }
    - { when: { "json:/type": "customer.*" }, value: text:customer }
    - { when: { "json:/type": "webhooks.*" }, value: text:notice }
  amount:
    - { value: "json:/data/object/payment/amount_money/amount", currency: "json:/data/object/payment/amount_money/currency", unit: minor }
    - { value: "json:/data/object/*/amount_money/amount", currency: "json:/data/object/*/amount_money/currency", unit: minor }
  time: { value: "json:/created_at", unit: iso }
  digest: ["json:/data"]
  customer: ["json:/data/object/payment/customer_id", "json:/data/object/payment/buyer_email_address"]
  effects:
    - { when: { "json:/type": [payment.created, payment.updated], "json:/data/object/payment/status": COMPLETED }, kind: paid, reference: "json:/data/object/payment/id" }
    - { when: { "json:/type": [refund.created, refund.updated], "json:/data/object/refund/status": COMPLETED }, kind: refunded, reference: "json:/data/object/refund/id" }
    - { when: { "event:type": "refund.updated", "event:status": "FAILED" }, kind: refund-reversed, reference: "event:transaction", reverses: "refunded:{event:transaction}" }
    - { when: { "event:type": ["dispute.created", "dispute.state.*"], "event:status": ["EVIDENCE_REQUIRED", "PROCESSING", "LOST", "ACCEPTED"] }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": "dispute.state.*", "event:status": "WON" }, kind: chargeback-reversed, reference: "event:transaction", reverses: "charged-back:{event:transaction}" }
  merchant: json:/merchant_id
  payment: ["json:/data/object/payment/id", "json:/data/object/refund/payment_id", "json:/data/object/dispute/disputed_payment/payment_id", "json:/data/object/checkout/payment_ids/0"]
  # Square creates a separate return order for a refund.
  inherits-order: [{ "json:/data/object/refund/payment_id": "*" }]
  overrides:
    order: json:/data/object/checkout/reference_id
    status: json:/data/object/dispute/state
    # The tip is collected too, and can be refunded.
    amount: { when: { "json:/data/object/payment/total_money/amount": "*" }, value: "json:/data/object/payment/total_money/amount", currency: "json:/data/object/payment/total_money/currency", unit: minor }
  ping: [{ "event:type": webhooks.test_notification }]
  announces:
    - { when: { "event:type": terminal.checkout.updated, "event:status": COMPLETED, "json:/data/object/checkout/payment_ids/0": "*", "json:/data/object/checkout/payment_options/autocomplete": "!false" }, money: in, reference: "event:payment" }
  restates:
    # A payment is sent again whenever a field changes. A bank debit completes days after its creation, so that update is news.
    - { when: { "event:type": payment.updated, "json:/data/object/payment/source_type": [CASH, EXTERNAL] }, value: "json:/data/object/payment/created_at", unit: iso }
    - { when: { "event:type": payment.updated }, value: "json:/data/object/payment/card_details/card_payment_timeline/captured_at", unit: iso }
    # These have no time of capture, but their fee takes effect after it.
    - { when: { "event:type": payment.updated, "json:/data/object/payment/source_type": [WALLET, BUY_NOW_PAY_LATER, SQUARE_ACCOUNT] }, value: "json:/data/object/payment/processing_fee/0/effective_at", unit: iso }
    - { when: { "json:/data/object/payment/refund_ids/0": "*" }, value: "json:/data/object/payment/created_at", unit: iso }
    # EVIDENCE_REQUIRED is news: an inquiry has become a chargeback.
    - { when: { "event:type": "dispute.state.*", "event:status": [PROCESSING, LOST, ACCEPTED] }, value: "json:/data/object/dispute/created_at", unit: iso }
  no-movement:
    - { "event:type": "dispute.evidence*" }
    - { "event:status": ["INQUIRY_*"] }
    - { "event:type": ["invoice.refunded", "terminal.refund.*"] }
    - { "event:type": ["payment.*", "refund.*"], "event:status": [APPROVED, PENDING, CANCELED, FAILED, REJECTED] }
    - { "event:type": ["order.*", "invoice.*", "subscription.*", "terminal.*", "card.*", "catalog.*", "inventory.*", "location.*", "merchant.*", "booking.*", "labor.*", "loyalty.*", "gift_card.*", "team_member.*", "job.*", "vendor.*", "device.*", "bank_account.*", "oauth.*", "online_checkout.*", "transfer_order.*", "webhooks.*"] }

samples:
  - defaults: { type: payment.updated, currency: USD }
    headers: { Content-Type: application/json, square-retry-number: "${delivery}", x-square-hmacsha256-signature: "${signature}" }
    body: '{"merchant_id":"MLSHOP00001","type":"${type}","event_id":"${event}","created_at":"${day}T00:00:00.000Z","data":{"type":"payment","id":"${transaction}","object":{"payment":{"id":"${transaction}","amount_money":{"amount":${amount},"currency":"${currency}"},"status":"COMPLETED","order_id":"sq-${order}","reference_id":"${order}"}}}}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "payment.created, payment.updated, refund.created, refund.updated, dispute.created, dispute.state.updated"
  booking-en: "The booked amount includes the tip. A refund takes the order of its payment. `payment.updated` books nothing for a card captured before the account's opening, or for older cash, wallet and external payments. That includes a capture whose webhook Square retries across the switch, so compare the last payments before it with your shop."
  booking-zh: "入账金额含小费。退款沿用原支付的订单号。在账户启用之前请款的银行卡支付，以及更早的现金、钱包和外部支付，其 `payment.updated` 不入账。切换前请款、切换后才重发成功的回调也是如此，因此请与商城核对切换前的最后几笔支付。"
  key-secrets-zh: "webhook 订阅的签名密钥"
  retries-for: 72h
  statements-en: "Square lists a sale with several tenders as one row. If the ledger's entries for its payments add up to it, a run turns it into one row for each; otherwise, or beyond eight tenders, it is reported as not understood. A preview or dry run counts it as not understood until then. Its fee is not compared with the agreed one. If it names several deposits, it counts for none of them, so those payouts stay unchecked."
  statements-zh: "Square 把分多次付款的一笔销售列为一行。如果账本中各笔支付的合计与该行相等，对账时会把它拆成每笔支付一行；否则（或付款超过八次时）报告为无法识别。拆分之前，预览和试运行都把它计为无法识别。其手续费不与约定费率比较。该行列出多笔结算时不计入其中任何一笔，这些结算因此保持未核对。"
  dashboard-en: Developer Dashboard › the application › Webhooks › Subscriptions; the URL must be written exactly as under public-url here. To recover lost webhooks, set access-token to the personal access token of the application (an OAuth token cannot search events), and enable the Events API once with PUT /v2/events/enable. Events from before that call cannot be recovered.
  dashboard-zh: 在 Developer Dashboard 的应用 › Webhooks › Subscriptions 中添加；URL 必须与此处 public-url 完全一致。要补回丢失的回调，请把 access-token 设为该应用的个人访问令牌（personal access token，OAuth 令牌无法搜索事件），并调用一次 PUT /v2/events/enable 以启用 Events API。启用之前的事件无法补回。
  retries-en: after 1, 2, 4, 8, 16, 32 minutes, then hourly, up to 72 hours; the endpoint is disabled after 3 weeks of failures
  retries-zh: 1、2、4、8、16、32 分钟，之后每小时，最长 72 小时；连续失败三周后停用
  proven-en: tested against the official square-java, which accepts and rejects the same generated requests, also behind a proxy
  proven-zh: 与官方 square-java 对照：它验过此处生成的回调，对不真的判断一致，含代理之后的情形
sources:
  - "signature: square/square-java-sdk WebhooksHelper.java; retries: developer.squareup.com/docs/webhooks-api/delivery-sla"
  - "event list: developer.squareup.com/docs/events-api/overview; square.rb EventsApi"
  - "customer: square/square-nodejs-sdk Payment"
