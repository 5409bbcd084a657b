name: worldline-connect
title: Worldline Connect (GlobalCollect)
keys:
  secrets-by-id:
    kind: secrets-by-id
    required: true
    meaning: the webhook secrets by key id, as the Configuration Center shows them

verify:
  # connect-sdk-java SignatureValidator, test vector: Base64 HMAC-SHA256 over the body; a header that appears twice is rejected.
  - mode: body
    keys: { from: secrets-by-id, id: "header:X-GCS-KeyId" }
    headers: [X-GCS-KeyId]
    signature: { from: "header:X-GCS-Signature", encoding: base64 }
    content: "{body}"
    algorithm: hmac-sha256

events:
  id: json:/id
  type: json:/type
  order:
    - json:/payment/paymentOutput/references/merchantReference
    - json:/payment/paymentOutput/references/paymentReference
    - json:/refund/refundOutput/references/merchantReference
    - json:/refund/refundOutput/references/paymentReference
    - json:/payout/payoutOutput/references/merchantReference
  transaction: ["json:/payment/id", "json:/refund/id", "json:/payout/id", "json:/token/token"]
  status: ["json:/payment/status", "json:/refund/status", "json:/payout/status"]
  biz-type:
    - { when: { "json:/type": "refund.*" }, value: text:refund }
    - { when: { "json:/type": "payout.*" }, value: text:payout }
    - { when: { "json:/type": "dispute.*" }, value: text:dispute }
    - { when: { "json:/type": "token.*" }, value: text:mandate }
  amount:
    - { value: "json:/payment/paymentOutput/amountOfMoney/amount", currency: "json:/payment/paymentOutput/amountOfMoney/currencyCode", unit: minor }
    - { value: "json:/refund/refundOutput/amountOfMoney/amount", currency: "json:/refund/refundOutput/amountOfMoney/currencyCode", unit: minor }
    - { value: "json:/payout/payoutOutput/amountOfMoney/amount", currency: "json:/payout/payoutOutput/amountOfMoney/currencyCode", unit: minor }
  time: { value: "json:/created", unit: iso }
  digest: ["json:/payment", "json:/refund", "json:/payout"]
  effects:
    # One payment passes through both states, and some end at captured.
    - { when: { "event:type": "payment.captured" }, kind: captured, reference: "event:transaction", basis: whole-payment }
    - { when: { "event:type": "payment.paid" }, kind: paid, reference: "event:transaction", basis: whole-payment }
    - { when: { "event:type": "payment.reversed" }, kind: payment-reversed, reference: "event:transaction", reverses: "collected:{event:transaction}" }
    - { when: { "event:type": "refund.refunded" }, kind: refunded, reference: "json:/refund/id" }
  merchant: json:/merchantId
  payment: "json:/payment/id"
  ping: [{ "event:type": payment.test }]
  announces:
    - { when: { "event:type": payment.paid_increment }, money: unknown }
    - { when: { "event:type": payment.reversed }, money: out }
  no-movement:
    - { "event:type": ["refund.created", "refund.pending_approval", "refund.cancelled", "refund.captured", "payment.refunded"] }
    - { "event:type": [payment.created, payment.redirected, "payment.pending_*", payment.account_verified, payment.authorization_requested, payment.capture_requested, payment.cancelled, "payment.rejected*", payment.test, refund.refund_requested, "refund.rejected*", "paymentlink.*"] }

answers:
  success: { status: 200 }
  # The endpoint is verified by a GET whose header must come back as the body.
  handshake:
    when: { method: GET, "header:X-GCS-Webhooks-Endpoint-Verification": "*" }
    status: 200
    content-type: text/plain
    body: "{header:X-GCS-Webhooks-Endpoint-Verification}"

samples:
  - defaults: { type: payment.paid, currency: EUR }
    headers: { Content-Type: application/json, X-GCS-KeyId: "${key-id}", X-GCS-Signature: "${signature}" }
    body: '{"apiVersion":"v1","id":"${event}","created":"${day}T00:00:00.000+0100","merchantId":"20001","type":"${type}","payment":{"id":"${transaction}","paymentOutput":{"amountOfMoney":{"amount":${amount},"currencyCode":"${currency}"},"references":{"merchantReference":"${order}"}},"status":"PAID"}}'

page:
  support: payment-only
  refunds: booked
  chargebacks: reported
  booking-en: "`payment.captured` and `payment.paid` report the same money. Both are delivered with their own `effectKey` and the full `amountMinor`; the second has a `deltaMinor` of 0. Chargebacks and `payment.paid_increment` are reported."
  booking-zh: "`payment.captured` 与 `payment.paid` 报告同一笔款项。两者都会投递，各带自己的 `effectKey` 和完整的 `amountMinor`，后入账者的 `deltaMinor` 为 0。拒付和 `payment.paid_increment` 只报告。"
  subscribe: "payment.captured, payment.paid, payment.reversed, refund.refunded"
  key-secrets-by-id-zh: "按 key id 的 webhook 密钥，见 Configuration Center"
  dashboard-en: Configuration Center › Webhooks; key id and secret are shown there. The URL is verified at once by a GET.
  dashboard-zh: 在 Configuration Center › Webhooks 中添加；key id 与密钥显示于此。保存时会立即以 GET 校验 URL。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: the official SDK's expected signature; not part of the test suite
  proven-zh: 官方 SDK 的已知结果；本构建的测试未运行
sources:
  - "signature: Worldline-Global-Collect/connect-sdk-java and tests; handshake: juspay/hyperswitch worldline.rs"
