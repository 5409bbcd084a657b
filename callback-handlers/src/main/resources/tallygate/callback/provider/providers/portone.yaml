name: portone
title: PortOne (Korea), version 2
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the webhook secret (whsec_ and Base64)

verify:
  # portone-io/server-sdk-jvm WebhookVerifier.kt (executed): Standard Webhooks, five minutes on both sides, the edge itself allowed.
  - mode: standard webhooks
    keys: { from: secrets, decode: whsec }
    headers: [webhook-id]
    signature: { from: "header:webhook-signature", parse: entries, entry-prefix: "v1,", encoding: base64 }
    time: { from: "header:webhook-timestamp", unit: s, past: 300s, future: 300s }
    content: "{header:webhook-id}.{ts}.{body}"
    algorithm: hmac-sha256

events:
  body: json-or-form
  id: header:webhook-id
  type: ["json:/type", "field:status"]
  # The payload of 2024-01-01 has flat names.
  order: ["json:/data/paymentId", "field:payment_id"]
  transaction: ["json:/data/cancellationId", "json:/data/transactionId", "field:tx_id"]
  status: field:status
  biz-type:
    - { when: { "json:/type": ["Transaction.Cancel*", "Transaction.PartialCancelled"] }, value: text:refund }
    - { when: { "json:/type": "BillingKey.*" }, value: text:mandate }
  # No amount: fetch GET /payments/{paymentId}.
  time: { value: "json:/timestamp", unit: iso }
  digest: ["json:/data"]
  effects:
    - { when: { "json:/type": Transaction.Paid }, kind: paid, reference: "json:/data/transactionId" }
    - { when: { "json:/type": [Transaction.Cancelled, Transaction.PartialCancelled] }, kind: refunded, reference: "json:/data/cancellationId" }
  merchant: json:/data/storeId
  payment: "json:/data/transactionId"
  announces:
    - { when: { "event:type": "Transaction.Dispute*" }, money: out }
  no-movement:
    - { "event:type": ["Transaction.CancelPending"] }
    - { "event:type": [Transaction.Ready, Transaction.VirtualAccountIssued, Transaction.PayPending, Transaction.Failed, Transaction.Confirm, ready, failed] }

samples:
  - defaults: { type: Transaction.Paid }
    headers: { Content-Type: application/json, webhook-id: "${event}", webhook-timestamp: "${ts}", webhook-signature: "v1,${signature}" }
    body: '{"type":"${type}","timestamp":"${day}T00:00:00.000Z","data":{"storeId":"store-0001","paymentId":"${order}","transactionId":"${transaction}"}}'

page:
  support: signature-only
  refunds: key-only
  chargebacks: reported
  booking-en: "Events have no amount, so they are delivered with `effectKey` but without `effect`. Fetch the amount from the provider's API in your receiver and book it once per `effectKey`."
  booking-zh: "事件不含金额，因此投递时带 `effectKey` 而不带 `effect`。请在接收方通过渠道 API 查询金额，每个 `effectKey` 只入账一次。"
  key-secrets-zh: "webhook 密钥（whsec_ 加 Base64）"
  retries-for: 6h
  dashboard-en: Console › Integration › Notification (webhook) management; copy the secret.
  dashboard-zh: 在控制台的 webhook 管理中填写 URL 并复制密钥。
  retries-en: five times after 0, 1, 4, 16, 64 and 256 minutes, with some spread
  retries-zh: 0、1、4、16、64、256 分钟后重试五次，带随机偏移
  proven-en: tested against the official Standard Webhooks library, whose scheme it uses
  proven-zh: 与其所用的 Standard Webhooks 官方库对照
sources:
  - "signature: portone-io/server-sdk-jvm WebhookVerifier.kt; payloads, retries: developers.portone.io readme-v2"
