name: huifu
title: Huifu Dougong (汇付斗拱)
keys:
  public-key:
    kind: public-key
    required: true
    meaning: Huifu's RSA public key, from the developer settings
  test-private-key:
    kind: test-private-key
    meaning: an RSA key of your own, for making test callbacks only

verify:
  - mode: notify-url
    keys: { from: public-key }
    signature: { from: "field:sign", encoding: base64 }
    content: "{field:resp_data}"
    algorithm: rsa-sha256

events:
  inner: field:resp_data
  id: ["{event:transaction}:{event:status}", "{inner:/org_req_date}:{inner:/org_req_seq_id}:close:{inner:/close_stat}"]
  type: [{ when: { "inner:/close_stat": "*" }, value: "text:CLOSE" }, "inner:/trans_type", "text:payment"]
  # The org_ fields name the payment that is refunded or closed.
  order: ["inner:/org_req_seq_id", "inner:/req_seq_id"]
  transaction: ["inner:/hf_seq_id", "{inner:/req_date}:{inner:/req_seq_id}"]
  status: ["inner:/trans_stat", "inner:/close_stat"]
  biz-type: { when: { "inner:/org_ord_amt": "*" }, value: text:refund }
  amount: { value: ["inner:/trans_amt", "inner:/ord_amt"], currency: "text:CNY", unit: major }
  time:
    - { value: "inner:/end_time", unit: local, pattern: yyyyMMddHHmmss, zone: "+08:00" }
    - { value: "inner:/trans_finish_time", unit: local, pattern: yyyyMMddHHmmss, zone: "+08:00" }
  digest: ["inner:/huifu_id"]
  effects:
    - { when: { "event:type": TRANS_REFUND, "event:status": S }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:status": S, "inner:/trans_amt": "*", "inner:/org_req_seq_id": "" }, kind: paid, reference: "event:transaction" }
  references: ["{inner:/org_req_date}:{inner:/org_req_seq_id}", "{inner:/req_date}:{inner:/req_seq_id}"]
  payment: ["inner:/org_hf_seq_id", "{inner:/org_req_date}:{inner:/org_req_seq_id}"]
  inherits-order: [{ "event:type": TRANS_REFUND, "inner:/org_req_seq_id": "" }]
  merchant: inner:/huifu_id
  no-movement: [{ "event:status": [P, F, I] }, { "event:type": CLOSE }]

answers:
  success:
    status: 200
    content-type: text/plain
    body: "RECV_ORD_ID_{inner:/req_seq_id}"
    # The field that follows differs between notifications.
    accepts: { body: "RECV_ORD_ID_*" }

samples:
  - defaults: { type: T_JSAPI, currency: CNY }
    unit: major
    headers: { Content-Type: application/x-www-form-urlencoded }
    body: "resp_code=10000&sign=${signature}&resp_data=%7B%22req_seq_id%22%3A%22${order}%22%2C%22hf_seq_id%22%3A%22${transaction}%22%2C%22trans_type%22%3A%22${type}%22%2C%22trans_amt%22%3A%22${amount}%22%2C%22trans_stat%22%3A%22S%22%7D"

page:
  title-zh: "汇付斗拱"
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  order: "org_req_seq_id, req_seq_id"
  booking-en: "Use your order number as a payment's `req_seq_id`. `merchant-id` is your `huifu_id`. The console's webhooks have another signature and are not supported."
  booking-zh: "请以订单号作为支付的 `req_seq_id`。`merchant-id` 即你的 `huifu_id`。控台订阅的 Webhook 使用另一种签名，暂不支持。"
  key-public-key-zh: "汇付的 RSA 公钥，见控台的开发者信息"
  key-test-private-key-zh: "自备的 RSA 密钥，仅用于生成测试回调"
  retries-for: 1m
  dashboard-en: "Pass the URL as `notify_url` with each payment and refund, without a query. A port of your own must be between 8000 and 9005."
  dashboard-zh: "下单与退款时以 `notify_url` 传入该地址，不带查询参数；自定义端口须在 8000 至 9005 之间。"
  retries-en: three times; the response must arrive within 5 s
  retries-zh: 最多重试三次；须在 5 秒内应答
  proven-en: follows Huifu's integration guide; tested with requests that the tests sign by its formula
  proven-zh: 依据汇付的接入指南实现；测试按其公式自行签名
sources:
  - "signature, fields, response, retries: huifurepo/dg-payment-skills, aggregation-async-webhook and aggregation-refund"
