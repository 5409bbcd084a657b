name: riskified
title: Riskified
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the authentication token of the shop

verify:
  # hyperswitch riskified.rs: Base64 HMAC-SHA256 over the body.
  - mode: body
    signature: { from: "header:X-Riskified-Hmac-Sha256", encoding: base64 }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: "{json:/order/id}:{json:/order/status}"
  type: json:/order/status
  order: json:/order/id
  status: json:/order/status
  biz-type: text:risk
  digest: ["json:/order"]

samples:
  - defaults: { type: approved }
    headers: { Content-Type: application/json, X-Riskified-Hmac-Sha256: "${signature}" }
    body: '{"order":{"id":"${order}","status":"${type}","description":"Reviewed ${transaction} ${event} ${amount}"}}'

page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  key-secrets-zh: "店铺的认证 token"
  dashboard-en: Settings › the decision notification URL.
  dashboard-zh: 在 Settings 中填写 decision notification URL。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch riskified.rs"
