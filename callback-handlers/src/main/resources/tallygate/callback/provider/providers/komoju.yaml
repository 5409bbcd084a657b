name: komoju
title: KOMOJU
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret token of the webhook

verify:
  # degica/komoju-woocommerce IPN handler and doc.komoju.com: hex HMAC-SHA256 over the body.
  - mode: body
    signature: { from: "header:X-Komoju-Signature", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  # X-Komoju-ID names the delivery; the body's id names the event.
  id: json:/id
  type: json:/type
  order: json:/data/external_order_num
  transaction: json:/data/id
  status: json:/data/status
  biz-type:
    - { when: { "json:/type": ["*refund*"] }, value: text:refund }
    - { when: { "json:/type": "subscription.*" }, value: text:subscription }
    - { when: { "json:/type": "settlement.*" }, value: text:payout }
    - { when: { "json:/type": "ping" }, value: text:notice }
  amount: { value: ["json:/data/total", "json:/data/amount"], currency: "json:/data/currency", unit: minor }
  time: { value: "json:/created_at", unit: iso }
  digest: ["json:/data"]
  customer: ["json:/data/customer", "json:/data/payment_details/email"]
  effects:
    - { when: { "json:/type": payment.captured, "json:/data/status": captured }, kind: paid, reference: "json:/data/id" }
    - { when: { "event:type": ["payment.refunded", "payment.refund.created"] }, kind: refunded, reference: "{event:transaction}:{event:type}[[:{event:amount}]]", basis: "running-total" }
  payment: "event:transaction"
  overrides:
    amount:
      # The total includes a fee that the buyer bears. KOMOJU's WooCommerce plugin subtracts it too.
      - { when: { "event:type": payment.captured, "json:/data/total": "*" }, value: "json:/data/total", less: "json:/data/payment_method_fee", currency: "json:/data/currency", unit: minor }
      - { when: { "event:type": ["payment.refunded", "payment.refund.created"], "json:/data/amount_refunded": "{json:/data/total}" }, value: "json:/data/total", less: "json:/data/payment_method_fee", currency: "json:/data/currency", unit: minor }
      - { when: { "event:type": ["payment.refunded", "payment.refund.created"] }, value: "json:/data/amount_refunded", currency: "json:/data/currency", unit: minor }
  ping: [{ "event:type": ping }]
  no-movement:
    - { "event:type": [payment.authorized, payment.updated, payment.expired, payment.cancelled, payment.failed, payment.marked.as.fraud, "customer.*", "subscription.*", ping] }

samples:
  - defaults: { type: payment.captured, currency: JPY }
    headers: { Content-Type: application/json, User-Agent: Komoju-Webhook, X-Komoju-ID: "${nonce}", X-Komoju-Event: "${type}", X-Komoju-Signature: "${signature}" }
    body: '{"id":"${event}","type":"${type}","resource":"event","data":{"id":"${transaction}","resource":"payment","status":"captured","amount":${amount},"tax":0,"external_order_num":"${order}","total":${amount},"currency":"${currency}"},"created_at":"${day}T00:00:00Z","reason":null}'

page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  booking-en: "The booked amount is `total` less `payment_method_fee`, which the buyer bears."
  booking-zh: "入账金额为 `total` 减去买家承担的 `payment_method_fee`。"
  subscribe: "payment.captured, payment.refunded, payment.refund.created"
  key-secrets-zh: "webhook 的密钥 token"
  dashboard-en: Webhooks › New webhook; set a secret token of your own. A ping comes at once.
  dashboard-zh: 在 Webhooks 中新建并自定 secret token；创建后会立即收到 ping。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: algorithm taken from KOMOJU's own plugin
  proven-zh: 公式来自 KOMOJU 官方插件
sources:
  - "signature, ids: doc.komoju.com/docs/webhooks; degica/komoju-woocommerce class-wc-gateway-komoju-ipn-handler.php"
  - "customer: the sample events of public integrations"
