name: svix
title: Svix
keys:
  secrets:
    kind: secrets
    required: true
    meaning: secrets of the endpoint (whsec_ and Base64, decoded before use) and public keys (whpk_ and Base64)

verify:
  # svix libraries (executed): Standard Webhooks under svix-* names; the same message may come with webhook-* names.
  - mode: svix v1
    when: { "header:svix-signature": "*" }
    keys: { from: secrets, not-prefix: whpk_, decode: whsec }
    headers: [svix-id, svix-timestamp]
    signature: { from: "header:svix-signature", parse: entries, entry-prefix: "v1,", encoding: base64 }
    time: { from: "header:svix-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:svix-id}.{ts}.{body}"
    algorithm: hmac-sha256
  - mode: svix v1a
    when: { "header:svix-signature": "*" }
    keys: { from: secrets, prefix: whpk_ }
    headers: [svix-id, svix-timestamp]
    signature: { from: "header:svix-signature", parse: entries, entry-prefix: "v1a,", encoding: base64 }
    time: { from: "header:svix-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:svix-id}.{ts}.{body}"
    algorithm: ed25519
  - mode: unbranded v1
    when: { "header:svix-signature": "", "header:webhook-signature": "*" }
    keys: { from: secrets, not-prefix: whpk_, decode: whsec }
    headers: [webhook-id, webhook-timestamp]
    signature: { from: "header:webhook-signature", parse: entries, entry-prefix: "v1,", encoding: base64 }
    time: { from: "header:webhook-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:webhook-id}.{ts}.{body}"
    algorithm: hmac-sha256
  - mode: unbranded v1a
    when: { "header:svix-signature": "", "header:webhook-signature": "*" }
    keys: { from: secrets, prefix: whpk_ }
    headers: [webhook-id, webhook-timestamp]
    signature: { from: "header:webhook-signature", parse: entries, entry-prefix: "v1a,", encoding: base64 }
    time: { from: "header:webhook-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:webhook-id}.{ts}.{body}"
    algorithm: ed25519
  # A request with neither is rejected as unsigned.
  - mode: unsigned
    when: { "header:svix-signature": "", "header:webhook-signature": "" }
    keys: { from: secrets, not-prefix: whpk_, decode: whsec }
    signature: { from: "header:svix-signature", parse: entries, entry-prefix: "v1,", encoding: base64 }
    content: "{header:svix-id}.{body}"
    algorithm: hmac-sha256

events:
  id: ["header:svix-id", "header:webhook-id"]
  type: ["json:/type", "json:/eventType", "json:/event_type"]
  order: ["json:/data/order_id", "json:/data/metadata/order_id"]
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
  - mode: svix v1
    defaults: { type: payment.succeeded, currency: EUR }
    headers: { Content-Type: application/json, svix-id: "${event}", svix-timestamp: "${ts}", svix-signature: "v1,${signature}" }
    body: '{"type":"${type}","timestamp":"${day}T00:00:00.000Z","data":{"id":"${transaction}","order_id":"${order}","amount":${amount},"currency":"${currency}","status":"succeeded"}}'

page:
  support: signature-only
  refunds: reported
  chargebacks: reported
  key-secrets-zh: "端点密钥（whsec_ 加 Base64，使用前解码）与公钥（whpk_ 加 Base64）"
  retries-for: 28h
  dashboard-en: the sender's Svix application portal › Endpoints › Add endpoint; show the signing secret.
  dashboard-zh: 在发送方的 Svix 门户 › Endpoints 中添加端点并查看签名密钥。
  retries-en: 5 s, 5 min, 30 min, 2, 5, 10 and 10 hours
  retries-zh: 5 秒、5 分钟、30 分钟、2、5、10、10 小时
  proven-en: tested against the official Java library of Svix, in both directions; public keys not tested against an SDK
  proven-zh: 与 Svix 官方 Java 库双向对照；公钥方式仅按公式
sources:
  - "signature: svix/svix-webhooks server worker.rs and libraries"
