name: github
title: GitHub (and everything that signs like it)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret of the webhook

verify:
  # octokit/webhooks-methods.js, test vectors: hex HMAC-SHA256 over the body after "sha256=". The SHA-1 header is ignored.
  - mode: body
    signature: { from: "header:X-Hub-Signature-256", prefix: "sha256=", encoding: hex }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: header:X-GitHub-Delivery
  type: header:X-GitHub-Event
  status: json:/action
  biz-type: text:notice
  digest: ["json:"]
  ping: [{ "event:type": ping }]

samples:
  - defaults: { type: push }
    headers: { Content-Type: application/json, X-GitHub-Event: "${type}", X-GitHub-Delivery: "${event}", X-Hub-Signature-256: "sha256=${signature}" }
    body: '{"action":"created","order":"${order}","transaction":"${transaction}","amount":${amount}}'

page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  key-secrets-zh: "webhook 的密钥"
  dashboard-en: repository or organisation › Settings › Webhooks, content type application/json.
  dashboard-zh: 在仓库或组织的 Settings › Webhooks 中添加，内容类型选 application/json。
  retries-en: none by itself; deliveries can be sent again by hand or API
  retries-zh: 不自动重试；可手动或通过 API 重发
  proven-en: published sample with its expected signature
  proven-zh: 公开样例及其已知结果
sources:
  - "signature: octokit/webhooks-methods.js test/verify.test.ts"
