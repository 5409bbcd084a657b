name: wise
title: Wise
keys:
  public-key:
    kind: public-key
    required: true
    meaning: the public key that Wise publishes for the environment (PEM); several may be listed
  test-private-key:
    kind: test-private-key
    meaning: an RSA key of your own, for making test callbacks only

verify:
  # docs.wise.com event handling and hyperswitch wise.rs: RSA-SHA256 (PKCS#1) over the body. The SHA-1 header is ignored.
  - mode: body
    keys: { from: public-key }
    signature: { from: "header:X-Signature-SHA256", encoding: base64 }
    content: "{body}"
    algorithm: rsa-sha256

events:
  id: ["header:X-Delivery-Id", "{json:/event_type}:{json:/data/resource/id}:{json:/data/current_state}:{json:/data/occurred_at}"]
  type: json:/event_type
  transaction: json:/data/resource/id
  status: json:/data/current_state
  biz-type: text:transfer
  # No amount: fetch the transfer.
  amount: { value: "json:/data/amount", currency: "json:/data/currency", unit: major }
  time: { value: "json:/data/occurred_at", unit: iso }
  # sent_at is the time of the attempt and is excluded from the digest.
  digest: ["json:/data", "json:/subscription_id"]
  test: [{ "header:X-Test-Notification": "true" }]
  ping: [{ "header:X-Test-Notification": "true", "json:/data/resource/id": "0" }]

samples:
  - defaults: { type: "transfers#state-change" }
    headers: { Content-Type: application/json, X-Delivery-Id: "${event}", X-Signature-SHA256: "${signature}" }
    body: '{"data":{"resource":{"id":${transaction},"profile_id":222,"account_id":333,"type":"transfer"},"current_state":"outgoing_payment_sent","previous_state":"funds_converted","occurred_at":"${day}T00:00:00Z"},"subscription_id":"01234567-0000-0000-0000-000000000001","event_type":"${type}","schema_version":"2.0.0","sent_at":"${iso}"}'

page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  key-public-key-zh: "Wise 为该环境公布的公钥（PEM）；可同时填写多把"
  key-test-private-key-zh: "自备的 RSA 密钥，仅用于生成测试回调"
  retries-for: 14d
  dashboard-en: Settings › Developer tools › Webhooks, or the API; the public key is in the documentation, one for each environment.
  dashboard-zh: 在 Settings › Developer tools › Webhooks 或 API 中添加；公钥见文档，每个环境一个。
  retries-en: at most 25 times over two weeks at increasing intervals
  retries-zh: 两周内最多 25 次，间隔递增
  proven-en: not tested against an SDK; implemented as documented
  proven-zh: 仅按文档公式
sources:
  - "signature, retries: docs.wise.com, event handling; juspay/hyperswitch wise.rs"
