name: adyen-platform
title: Adyen (platform, management and banking webhooks)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the HMAC key of the webhook, 64 hexadecimal digits; keep the previous one while a new one spreads

verify:
  # adyen-java-api-library BalancePlatformWebhooksTest (executed): the header signs the whole body; the key is hex-decoded.
  - mode: body
    keys: { from: secrets, decode: hex }
    signature: { from: "header:HmacSignature", encoding: base64 }
    content: "{body}"
    algorithm: hmac-sha256

events:
  # No event id: it is derived from the content. The time of sending (timestamp) is excluded.
  id: "{json:/type}:{event:transaction}:{digest:/data}"
  type: json:/type
  transaction:
    - json:/data/id
    - json:/data/transfer/id
    - json:/data/sweep/id
    - json:/data/accountHolder/id
    - json:/data/balanceAccount/id
    - json:/data/paymentInstrument/id
    - json:/data/reportId
    - json:/data/fileName
    - json:/data/merchantId
  order: ["json:/data/reference", "json:/data/merchantReference"]
  status: ["json:/data/status", "json:/data/sweep/status", "json:/data/accountHolder/status"]
  biz-type:
    - { when: { "json:/type": "*transfer*" }, value: text:transfer }
    - { when: { "json:/type": "*report*" }, value: text:report }
    - { when: { "json:/type": "*" }, value: text:notice }
  amount: { value: "json:/data/amount/value", currency: "json:/data/amount/currency", unit: minor, decimals: { CLP: 2, CVE: 0, IDR: 0, ISK: 2 } }
  time: { value: "json:/data/creationDate", unit: iso }
  digest: ["json:/data", "json:/environment"]
  test: [{ "json:/environment": test }]

answers:
  success:
    status: 200
    content-type: text/plain
    body: "[accepted]"
    accepts: {}

samples:
  - mode: body
    defaults: { type: balancePlatform.transfer.updated, currency: EUR }
    headers: { Content-Type: application/json, Protocol: HmacSHA256, HmacSignature: "${signature}" }
    body: '{"data":{"balancePlatform":"ShopPlatform","creationDate":"${day}T00:00:00+00:00","id":"${transaction}","accountHolder":{"id":"AH0001"},"amount":{"currency":"${currency}","value":${amount}},"reference":"${order}","referenceForBeneficiary":"${event}","status":"booked"},"environment":"live","timestamp":"${iso}","type":"${type}"}'

page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  key-secrets-zh: "webhook 的 HMAC 密钥，64 位十六进制；新密钥生效期间请保留旧密钥"
  retries-for: 30d
  dashboard-en: Customer Area › Developers › Webhooks, the configuration or transfer webhook; generate the HMAC key there.
  dashboard-zh: 在 Customer Area › Developers › Webhooks 中添加相应 webhook，并在其中生成 HMAC 密钥。
  retries-en: as for standard webhooks, up to 30 days
  retries-zh: 与标准 webhook 相同，最长 30 天
  proven-en: follows the algorithm of adyen-java-api-library; not part of the test suite
  proven-zh: adyen-java-api-library 的公式；本构建的测试未运行该库
sources:
  - "signature: Adyen/adyen-java-api-library BalancePlatformWebhooksTest.java"
