name: przelewy24
title: Przelewy24
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the CRC key of the account

verify:
  # node-przelewy24 P24.ts: SHA-384 over a JSON text in this order, as PHP's json_encode writes it (Unicode and slashes as they are).
  - mode: sign
    when: { "json:/refundsUuid": "" }
    signature: { from: "json:/sign", encoding: hex }
    content: '{{"merchantId":{json:/merchantId},"posId":{json:/posId},"sessionId":"{json:/sessionId|json-escape}","amount":{json:/amount},"originAmount":{json:/originAmount},"currency":"{json:/currency|json-escape}","orderId":{json:/orderId},"methodId":{json:/methodId},"statement":"{json:/statement|json-escape}","crc":"{secret|json-escape}"}'
    algorithm: sha384
  - mode: refund
    when: { "json:/refundsUuid": "*" }
    signature: { from: "json:/sign", encoding: hex }
    content: '{{"orderId":{json:/orderId},"sessionId":"{json:/sessionId|json-escape}","refundsUuid":"{json:/refundsUuid|json-escape}","merchantId":{json:/merchantId},"amount":{json:/amount},"currency":"{json:/currency|json-escape}","status":{json:/status},"crc":"{secret|json-escape}"}'
    algorithm: sha384

events:
  # One refundsUuid can cover several transactions.
  id: ["{json:/orderId}:{json:/refundsUuid}:{json:/status}", "json:/orderId"]
  type: [{ when: { "json:/refundsUuid": "*" }, value: "text:refund" }, "text:transaction"]
  biz-type: { when: { "event:type": refund }, value: "text:refund" }
  status: { when: { "event:type": refund }, value: "json:/status" }
  order: json:/sessionId
  transaction: json:/orderId
  amount: { value: "json:/amount", currency: "json:/currency", unit: minor }
  digest: ["json:/originAmount", "json:/statement"]
  effects:
    # A notification is sent for paid transactions only; the merchant still has to call transaction/verify.
    - { when: { "event:type": transaction }, kind: paid, reference: "json:/orderId" }
    - { when: { "event:type": refund, "event:status": "0" }, kind: refunded, reference: "{json:/orderId}:{json:/refundsUuid}" }
  payment: json:/orderId
  merchant: ["json:/merchantId"]
  no-movement:
    # 1 is a rejected refund.
    - { "event:type": refund, "event:status": "1" }

answers:
  success: { status: 200 }

samples:
  - mode: sign
    defaults: { type: transaction, currency: PLN }
    headers: { Content-Type: application/json }
    body: '{"merchantId":54321,"posId":54321,"sessionId":"${order}","amount":${amount},"originAmount":${amount},"currency":"${currency}","orderId":${transaction},"methodId":181,"statement":"p24-${event}","sign":"${signature}"}'

page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  booking-en: "Your receiver must still call `transaction/verify`. To book a refund, pass this endpoint as its `urlStatus`, with a new `refundsUuid`."
  booking-zh: "接收方仍须调用 `transaction/verify`。退款要入账，请把此端点作为退款的 `urlStatus`，并使用新的 `refundsUuid`。"
  key-secrets-zh: "账户的 CRC 密钥"
  limit-en: "Your receiver must call `transaction/verify` for each payment. Tallygate books it at its notification and does not make that call, without which Przelewy24 returns the money."
  limit-zh: "接收方必须为每笔支付调用 `transaction/verify`。Tallygate 收到通知即入账，不会发起该调用；不调用时 Przelewy24 会退回款项。"
  dashboard-en: urlStatus of each transaction; the CRC key is in the panel under My data › API data. Call transaction/verify afterwards, otherwise the payment is returned.
  dashboard-zh: 在每笔交易的 urlStatus 中填写；CRC 位于面板的 API 数据。之后必须调用 transaction/verify，否则款项会退回。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: tax1driver/node-przelewy24 src/p24/P24.ts"
  - "refunds: Przelewy24 REST API reference, refund notification"
