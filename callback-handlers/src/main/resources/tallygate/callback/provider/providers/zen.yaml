name: zen
title: Zen
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the IPN secret of the terminal
  trust-unsigned-fields:
    kind: plain
    meaning: "true books events although the hash does not cover type, which tells a purchase from a refund; default false"

verify:
  # hyperswitch zen.rs: SHA-256 over order, currency, amount, upper-case state and secret; upper-case hex.
  - mode: hash
    signature: { from: "json:/hash", encoding: hex }
    content: "{json:/merchantTransactionId}{json:/currency}{json:/amount}{json:/status|upper}{secret}"
    algorithm: sha256

events:
  id: "{json:/transactionId}:{json:/status}"
  type: json:/type
  order: json:/merchantTransactionId
  transaction: json:/transactionId
  status: json:/status
  biz-type:
    - { when: { "json:/type": "TRT_REFUND" }, value: text:refund }
    - { when: { "json:/type": "TRT_PAYOUT" }, value: text:payout }
  amount: { value: "json:/amount", currency: "json:/currency", unit: major }
  customer: ["json:/customer/id", "json:/customer/email"]
  effects:
    - { when: { "key:trust-unsigned-fields": "true", "event:type": "TRT_PURCHASE", "event:status": "ACCEPTED" }, kind: paid, reference: "event:order" }
  no-movement:
    - { "event:status": [PENDING, AUTHORIZED, REJECTED, CANCELED] }

answers:
  success:
    status: 200
    content-type: application/json
    body: '{{"status":"ok"}'
    accepts: { "json:/status": [ok, OK] }

samples:
  - defaults: { type: TRT_PURCHASE, currency: PLN }
    unit: major
    headers: { Content-Type: application/json }
    body: '{"type":"${type}","transactionId":"${transaction}","merchantTransactionId":"${order}","amount":"${amount}","currency":"${currency}","status":"ACCEPTED","customIpnUrl":"${event}","hash":"${signature}"}'

page:
  support: payment-only
  refunds: reported
  chargebacks: not-sent
  key-secrets-zh: "终端的 IPN 密钥"
  dashboard-en: the terminal's settings › IPN URL and secret.
  dashboard-zh: 在终端设置中填写 IPN URL 并查看密钥。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature, answer: juspay/hyperswitch zen.rs"
  - "customer: the notification type of a public PHP client"
