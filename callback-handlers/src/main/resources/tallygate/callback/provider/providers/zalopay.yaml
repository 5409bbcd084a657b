name: zalopay
title: ZaloPay
keys:
  secrets:
    kind: secrets
    required: true
    meaning: key2 of the application (key1 signs requests)

verify:
  # Public integrations: hex HMAC-SHA256 over the text of data, once unescaped.
  - mode: data
    signature: { from: "json:/mac", encoding: hex }
    content: "{json:/data}"
    algorithm: hmac-sha256

events:
  inner: json:/data
  id: inner:/zp_trans_id
  type: json:/type
  order: inner:/app_trans_id
  transaction: inner:/zp_trans_id
  # Dong; the notification has no currency. A callback is sent for payments that succeeded only.
  amount: { value: "inner:/amount", currency: "text:VND", unit: major }
  time: { value: "inner:/server_time", unit: ms }
  digest: ["inner:/app_id"]
  customer: ["inner:/app_user", "inner:/merchant_user_id"]
  effects:
    - { when: { "json:/type": ["1", ""] }, kind: paid, reference: "inner:/zp_trans_id" }
  app: inner:/app_id
  no-movement:
    - { "event:type": "2" }

answers:
  # 1 success, -1 wrong mac, 0 try again (public integrations).
  success:
    status: 200
    content-type: application/json
    body: '{{"return_code":1,"return_message":"success"}'
    # 2: the shop already has the transaction. Version 1 of the API writes returncode.
    accepts: [{ "json:/return_code": ["1", "2"] }, { "json:/returncode": ["1", "2"] }]
  refuse: { status: 401, content-type: application/json, body: '{{"return_code":-1,"return_message":"mac not equal"}' }
  try-again: { status: 503, content-type: application/json, body: '{{"return_code":0,"return_message":"try again"}' }

samples:
  - defaults: { type: "1", currency: VND }
    unit: major
    headers: { Content-Type: application/json }
    body: '{"data":"{\"app_id\":2554,\"app_trans_id\":\"${order}\",\"app_user\":\"${event}\",\"amount\":${amount},\"embed_data\":\"{}\",\"item\":\"[]\",\"zp_trans_id\":${transaction},\"server_time\":${day-epoch}000,\"channel\":38}","mac":"${signature}","type":${type}}'

page:
  support: payment-only
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  key-secrets-zh: "应用的 key2（key1 用于签名请求）"
  retries-for: 1h
  dashboard-en: the callback_url of each order, or the application's in the merchant portal.
  dashboard-zh: 在每个订单的 callback_url 或商户门户的应用设置中填写。
  retries-en: up to three times when return_code 0 is returned (unconfirmed)
  retries-zh: 应答 return_code 0 时最多三次（未经核实）
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature, answers: public integrations of ZaloPay callbacks"
  - "customer: the callback types of public integrations"
