name: klarna
title: Klarna
keys:
  secrets:
    kind: secrets
    meaning: the signing keys of the webhook, all tried
  secrets-by-id:
    kind: secrets-by-id
    meaning: the signing keys by the id that Klarna-Signing-Key-Id names

verify:
  # Klarna's WordPress express-checkout package: hex HMAC-SHA256 over the body (many snippets say Base64: wrong).
  - mode: body
    keys: { from: [secrets, secrets-by-id], id: "header:Klarna-Signing-Key-Id" }
    signature: { from: "header:Klarna-Signature", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: json:/metadata/event_id
  type: json:/metadata/event_type
  order:
    - json:/payload/payment_request_reference
    - json:/payload/payment_reference
    - json:/payload/reference
    - json:/payload/merchant_reference1
  transaction:
    - json:/payload/payment_request_id
    - json:/payload/payment_transaction_id
    - json:/payload/payment_id
    - json:/payload/order_id
    - json:/payload/dispute_id
  status: ["json:/payload/state", "json:/payload/status"]
  biz-type:
    - { when: { "json:/metadata/event_type": "*dispute*" }, value: text:dispute }
    - { when: { "json:/metadata/event_type": "*refund*" }, value: text:refund }
  amount: { value: ["json:/payload/amount", "json:/payload/amount/value"], currency: ["json:/payload/currency", "json:/payload/amount/currency"], unit: minor }
  time: { value: "json:/metadata/occurred_at", unit: iso }
  digest: ["json:/payload"]
  announces:
    - { when: { "event:type": ["*chargeback*", "*Chargeback*"] }, money: out }
  no-movement:
    - { "event:type": "*refund*", "event:status": [PENDING, FAILED] }

samples:
  - defaults: { type: payment.request.state-change.completed, currency: SEK }
    headers: { Content-Type: application/json, Klarna-Signing-Key-Id: "krn:partner:global:notification:signing-key:shop", Klarna-Signature: "${signature}" }
    body: '{"metadata":{"event_type":"${type}","event_id":"${event}","event_version":"v2","occurred_at":"${day}T00:00:00Z","correlation_id":"${nonce}"},"payload":{"payment_request_id":"${transaction}","payment_request_reference":"${order}","amount":${amount},"currency":"${currency}","state":"COMPLETED"}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: reported
  key-secrets-zh: "webhook 的签名密钥，逐一尝试"
  key-secrets-by-id-zh: "签名密钥，按 Klarna-Signing-Key-Id 所指编号"
  dashboard-en: Klarna Portal or API - create a signing key first, then the webhook with its id; the URL's port must be 443 or 8443.
  dashboard-zh: 先在 Klarna 门户或 API 中创建签名密钥，再用其 id 创建 webhook；URL 端口须为 443 或 8443。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; follows Klarna's own plugin
  proven-zh: 仅按 Klarna 官方插件的公式
sources:
  - "signature: Klarna express-checkout package for WordPress; keys: docs.klarna.com, set up your webhooks"
