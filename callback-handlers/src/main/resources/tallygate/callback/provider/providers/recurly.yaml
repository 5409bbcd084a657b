name: recurly
title: Recurly (JSON webhooks)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook endpoint; both signatures come for 24 hours during a rotation
  currency:
    kind: plain
    meaning: "the account's currency (ISO 4217), for events that name none"

verify:
  # hyperswitch recurly.rs: "milliseconds,hex[,hex]"; HMAC-SHA256 over time, dot and body. XML webhooks are not signed.
  - mode: body
    signature: { from: "header:recurly-signature", parse: entries, separator: ",", first: ts, encoding: hex }
    time: { from: "sig:ts", unit: ms, past: 300s, future: 300s }
    content: "{ts}.{body}"
    algorithm: hmac-sha256

events:
  id: ["header:recurly-notification-id", "{json:/id}", "{name:}:{event:transaction}"]
  # The name of the only member is the type; newer webhooks say it in fields.
  type:
    - { when: { "json:/event_type": "*" }, value: "json:/event_type" }
    - "name:"
  order: ["json:/*/account/account_code", "json:/account_code"]
  transaction: ["json:/*/transaction/id", "json:/*/invoice/uuid", "json:/*/subscription/uuid", "json:/uuid"]
  status: ["json:/*/transaction/status", "json:/*/invoice/state"]
  biz-type:
    - { when: { "name:": "*refund*" }, value: text:refund }
    - { when: { "name:": "*subscription*" }, value: text:subscription }
    - { when: { "name:": "*invoice*" }, value: text:invoice }
    - { when: { "name:": "*account*" }, value: text:customer }
  amount: { value: "json:/*/transaction/amount_in_cents", currency: "json:/*/transaction/currency", unit: minor }
  digest: ["json:"]
  effects:
    - { when: { "name:": successful_payment_notification, "event:transaction": "*" }, kind: paid, reference: "json:/*/transaction/id" }
    - { when: { "name:": successful_refund_notification, "event:transaction": "*" }, kind: refunded, reference: "json:/*/transaction/id" }
  overrides:
    amount:
      - { when: { "json:/*/transaction/currency": "" }, value: "json:/*/transaction/amount_in_cents", currency: "key:currency", unit: minor }
  test: [{ "json:/*/transaction/test": "true" }]
  announces:
    - { when: { "event:type": ["*chargeback*", "*Chargeback*"] }, money: out }
  no-movement:
    - { "event:type": "!*refund*", "name:": "!*successful_payment*" }

samples:
  - defaults: { type: successful_payment_notification, currency: USD }
    headers: { Content-Type: application/json, recurly-signature: "${ts},${signature}" }
    body: '{"${type}":{"account":{"account_code":"${order}"},"transaction":{"id":"${transaction}","invoice_number":1001,"amount_in_cents":${amount},"currency":"${currency}","status":"success","message":"${event}"}}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: not-sent
  booking-en: "Recurly's JSON webhooks carry only ids, and its XML webhooks are not signed. Fetch the transaction by its `uuid` in your receiver."
  booking-zh: "Recurly 的 JSON webhook 只含编号，XML webhook 则没有签名。请在接收方按 `uuid` 查询交易。"
  key-secrets-zh: "webhook 端点的密钥；轮换期间 24 小时内会带两个签名"
  retries-for: 3d
  dashboard-en: Integrations › Webhooks › Configure; choose JSON, the signing secret is shown there.
  dashboard-zh: 在 Integrations › Webhooks 中配置，选择 JSON；签名密钥显示于此。
  retries-en: ten times, 10 + x·2^(x+5) seconds apart, in the order of creation
  retries-zh: 共十次，间隔 10 + x·2^(x+5) 秒，按创建顺序
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch recurly.rs; retries: docs.recurly.com, automatic retries"
  - "payloads: docs.recurly.com, payment notifications"
