name: mollie
title: Mollie (signed, next-generation webhooks)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the signing secret of the webhook subscription

verify:
  # mollie-api-php SignatureValidator.php, run: hex HMAC-SHA256 over the body, "sha256=" optional, the header may come several
  # times. The library lets a request without the header through as a classic one; this gateway does not.
  - mode: body
    signature: { from: "header:X-Mollie-Signature", repeated-header: true, prefix: "sha256=", prefix-optional: true, encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: json:/id
  type: ["json:/type", "json:/event_type"]
  order: ["json:/_embedded/entity/metadata/order_id", "json:/_embedded/entity/description"]
  transaction: ["json:/entityId", "json:/entity_id"]
  status: json:/_embedded/entity/status
  amount: { value: "json:/_embedded/entity/amount/value", currency: "json:/_embedded/entity/amount/currency", unit: major }
  time: { value: "json:/createdAt", unit: iso }

answers:
  success: { status: 200 }

samples:
  - defaults: { type: payment-link.paid, currency: EUR }
    unit: major
    headers: { Content-Type: application/json, X-Mollie-Signature: "sha256=${signature}" }
    body: '{"resource":"event","id":"${event}","type":"${type}","entityId":"${transaction}","createdAt":"${day}T00:00:00.0Z","_embedded":{"entity":{"resource":"payment-link","id":"${transaction}","mode":"live","description":"${order}","amount":{"value":"${amount}","currency":"${currency}"}}}}'

page:
  key-secrets-zh: "webhook 订阅的签名密钥"
  retries-for: 26h
  dashboard-en: Developers › Webhooks › Create; copy the signing secret.
  dashboard-zh: 在 Developers › Webhooks 中创建并复制签名密钥。
  retries-en: ten times over 26 hours (from memory)
  retries-zh: 26 小时内十次（凭记忆）
  proven-en: the formula of the official mollie-api-php; not run in the tests of this build
  proven-zh: 官方 mollie-api-php 的公式；本构建的测试未运行该库
sources:
  - "signature: mollie/mollie-api-php src/Webhooks/SignatureValidator.php and tests"
