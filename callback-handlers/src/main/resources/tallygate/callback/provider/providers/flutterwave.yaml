name: flutterwave
title: Flutterwave
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret hash of the dashboard; version 4 signs with it, version 3 sends it as it is
  trust-unsigned-fields:
    kind: plain
    meaning: "true books events although version 3 only sends the secret hash and does not sign the body; default false"
  currency:
    kind: plain
    meaning: the currency of refunds, which name none; set it only if the account has a single currency

verify:
  # Version 4: Base64 HMAC-SHA256 over the body, as several public integrations have it.
  - mode: v4
    when: { "header:flutterwave-signature": "*" }
    signature: { from: "header:flutterwave-signature", encoding: base64 }
    content: "{body}"
    algorithm: hmac-sha256
  # Version 3 (flutterwave docs): the header equals the secret hash; the body is not signed.
  - mode: v3
    when: { "header:flutterwave-signature": "" }
    signature: { from: "header:verif-hash", encoding: text }
    content: "{secret}"
    algorithm: equal

events:
  # Accounts without "v3 webhooks", and version 3 refunds, have a flat payload.
  id:
    - json:/webhook_id
    - "{json:/event}:{json:/data/id}:{json:/data/status}"
    - "{event:type}:{json:/id}:{json:/status}"
    - "{event:type}:{json:/transfer/id}:{json:/transfer/status}"
  type: ["json:/type", "json:/event", "json:/event.type", { when: { "json:/AmountRefunded": "*" }, value: "text:refund" }]
  order: ["json:/data/reference", "json:/data/tx_ref"]
  transaction: json:/data/id
  status: json:/data/status
  biz-type:
    - { when: { "event:type": "*refund*" }, value: text:refund }
    - { when: { "event:type": "chargeback.*" }, value: text:dispute }
    - { when: { "event:type": ["*transfer*", Transfer] }, value: text:transfer }
    - { when: { "event:type": "*subscription*" }, value: text:subscription }
  amount: { value: "json:/data/amount", currency: "json:/data/currency", unit: major }
  digest: ["json:/data"]
  customer: ["json:/data/customer/id", "json:/data/customer/email", "json:/customer/id", "json:/customer/email"]
  effects:
    - { when: { "header:flutterwave-signature": "*", "json:/type": charge.completed, "json:/data/status": [succeeded, successful] }, kind: paid, reference: "json:/data/id" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/event": "charge.completed", "event:status": "successful" }, kind: paid, reference: "event:transaction" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/txRef": "*", "event:status": successful }, kind: paid, reference: "event:transaction" }
    - { when: { "header:flutterwave-signature": "*", "event:type": refund.completed, "event:status": ["completed*", succeeded] }, kind: refunded, reference: "event:transaction" }
    - { when: { "key:trust-unsigned-fields": "true", "event:type": [refund, refund.completed], "event:status": ["completed*", succeeded] }, kind: refunded, reference: "event:transaction" }
  payment:
    - json:/data/charge_id
    - json:/data/TransactionId
    - json:/TransactionId
    - { when: { "event:type": "chargeback.*" }, value: "json:/data/flw_ref" }
  references: { when: { "event:type": [charge.completed, "*_TRANSACTION"] }, value: ["json:/data/flw_ref", "json:/flwRef"] }
  overrides:
    order: ["event:order", "json:/txRef"]
    transaction: ["event:transaction", "json:/id"]
    status: ["event:status", "json:/status"]
    amount:
      - { when: { "json:/txRef": "*" }, value: "json:/amount", currency: "json:/currency", unit: major }
      - { when: { "event:type": "refund*" }, value: ["json:/data/amount_refunded", "json:/data/AmountRefunded", "json:/AmountRefunded"], currency: ["json:/data/currency", "key:currency"], unit: major }
  no-movement:
    - { "event:status": [pending, failed, cancelled, voided, new, processing, FAILED, PENDING] }
    - { "event:type": ["*subscription*", "singlebillpayment.*", "bvn.*", order.authorization] }

samples:
  - mode: v4
    defaults: { type: charge.completed, currency: NGN }
    unit: major
    headers: { Content-Type: application/json, flutterwave-signature: "${signature}" }
    body: '{"webhook_id":"${event}","timestamp":${epoch-ms},"type":"${type}","data":{"id":"${transaction}","amount":${amount},"currency":"${currency}","reference":"${order}","status":"succeeded"}}'

page:
  support: payment-only
  refunds: booked
  chargebacks: reported
  key-secrets-zh: "后台的 secret hash；v4 用它签名，v3 原样发送"
  retries-for: 2h
  dashboard-en: Settings › Webhooks; set the URL and a secret hash of your own.
  dashboard-zh: 在 Settings › Webhooks 中填写 URL 并自定 secret hash。
  retries-en: if switched on, three times 30 minutes apart (unconfirmed)
  retries-zh: 启用后每 30 分钟一次，共三次（未经核实）
  proven-en: not tested against an SDK; implemented as public integrations use it; version 3 signs nothing
  proven-zh: 仅按公开集成的公式；v3 内容未签名
  booking-en: "Refund webhooks name no currency, so a refund is booked in `currency`. An account with several currencies writes `currency: none`, and its refunds are reported. Ask Flutterwave to enable refund and chargeback webhooks. Chargebacks are reported."
  booking-zh: "退款 webhook 不含币种，因此按 `currency` 入账。多币种账户请写 `currency: none`，其退款只报告。请联系 Flutterwave 开启退款与拒付 webhook。拒付只报告。"
  key-currency-zh: "退款的币种（退款通知不含币种）；仅在账户只有一种币种时设置"
sources:
  - "version 3: flutterwaveinc.mintlify.app/webhooks; version 4: public integrations"
  - "flat payload: Flutterwave/Node-v3 issue 175"
  - "refunds: the test payloads and types of public integrations"
  - "customer: the recorded payloads of public integrations"
