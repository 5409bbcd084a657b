name: standard-webhooks
title: Standard Webhooks
keys:
  secrets:
    kind: secrets
    required: true
    meaning: secrets (whsec_ and Base64, decoded before use) and public keys (whpk_ and Base64)
  test-private-key:
    kind: test-private-key
    meaning: an Ed25519 key of your own, for making v1a test callbacks only

verify:
  # standard-webhooks spec and libraries (executed): a list of "v1,…" (HMAC-SHA256) and "v1a,…" (Ed25519) over id, time and body with
  # dots between; five minutes on both sides.
  - mode: v1
    keys: { from: secrets, not-prefix: whpk_, decode: whsec }
    headers: [webhook-id, webhook-timestamp]
    signature: { from: "header:webhook-signature", parse: entries, entry-prefix: "v1,", encoding: base64 }
    time: { from: "header:webhook-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:webhook-id}.{ts}.{body}"
    algorithm: hmac-sha256
  - mode: v1a
    keys: { from: secrets, prefix: whpk_ }
    headers: [webhook-id, webhook-timestamp]
    signature: { from: "header:webhook-signature", parse: entries, entry-prefix: "v1a,", encoding: base64 }
    time: { from: "header:webhook-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:webhook-id}.{ts}.{body}"
    algorithm: ed25519

events:
  # The same over all retries.
  id: header:webhook-id
  type: ["json:/type", "json:/event_type"]
  order: ["json:/data/order_id", "json:/data/metadata/order_id", "json:/order_id"]
  transaction: json:/data/id
  status: json:/data/status
  amount: { value: "json:/data/amount", currency: "json:/data/currency", unit: minor }
  time: { value: "json:/timestamp", unit: iso }
  digest: ["json:"]
  announces:
    # Each sender has types of its own.
    - { when: { "event:type": ["*refund*", "*dispute*", "*chargeback*"], "event:status": [pending, failed] }, money: nothing }
    - { when: { "event:type": ["*refund*", "*dispute*", "*chargeback*"] }, money: out }

samples:
  - mode: v1
    defaults: { type: payment.succeeded, currency: EUR }
    headers: { Content-Type: application/json, webhook-id: "${event}", webhook-timestamp: "${ts}", webhook-signature: "v1,${signature}" }
    body: '{"type":"${type}","timestamp":"${day}T00:00:00.000Z","data":{"id":"${transaction}","order_id":"${order}","amount":${amount},"currency":"${currency}","status":"succeeded"}}'
  - mode: v1a
    defaults: { type: payment.succeeded, currency: EUR }
    headers: { Content-Type: application/json, webhook-id: "${event}", webhook-timestamp: "${ts}", webhook-signature: "v1a,${signature}" }
    body: '{"type":"${type}","timestamp":"${day}T00:00:00.000Z","data":{"id":"${transaction}","order_id":"${order}","amount":${amount},"currency":"${currency}","status":"succeeded"}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: reported
  key-secrets-zh: "密钥（whsec_ 加 Base64，使用前解码）与公钥（whpk_ 加 Base64）"
  key-test-private-key-zh: "自备的 Ed25519 密钥，仅用于生成 v1a 测试回调"
  retries-for: 4d
  dashboard-en: wherever the sender lets you enter a webhook URL; it shows the secret (whsec_…) or the public key (whpk_…).
  dashboard-zh: 在发送方的 webhook 设置中填写 URL，并查看密钥（whsec_…）或公钥（whpk_…）。
  retries-en: the sender's choice; the specification's example is 5 s, 5 min, 30 min, 2, 5, 10, 14, 20, 24 hours
  retries-zh: 由发送方决定；规范示例为 5 秒、5 分钟、30 分钟、2、5、10、14、20、24 小时
  proven-en: tested against the official Java library, in both directions; public keys not tested against an SDK
  proven-zh: 与官方 Java 库双向对照；公钥方式仅按公式
sources:
  - "signature, window, ids: standard-webhooks/standard-webhooks spec and libraries"
