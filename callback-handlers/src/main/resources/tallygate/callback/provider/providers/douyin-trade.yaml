name: douyin-trade
title: Douyin general trade system (抖音通用交易系统)
keys:
  public-key:
    kind: public-key
    required: true
    meaning: the platform's public key for this mini-program; several may be listed
  test-private-key:
    kind: test-private-key
    meaning: an RSA key of your own, for making test callbacks only

verify:
  - mode: byte-signature
    keys: { from: public-key }
    headers: [Byte-Timestamp, Byte-Nonce-Str]
    signature: { from: "header:Byte-Signature", encoding: base64 }
    time: { from: "header:Byte-Timestamp", unit: s, judged: when-configured }
    content: "{ts}\n{header:Byte-Nonce-Str}\n{body}\n"
    algorithm: rsa-sha256

events:
  inner: json:/msg
  id: ["{event:type}:{event:transaction}:{event:status}", "{event:type}:{digest:/msg}"]
  type: json:/type
  order: ["inner:/out_order_no", "inner:/out_pay_order_no"]
  transaction: ["inner:/refund_id", "inner:/pay_refund_id", "inner:/settle_id", "inner:/order_id", "inner:/pay_order_id"]
  status: inner:/status
  biz-type:
    - { when: { "event:type": [refund, sign_refund_callback] }, value: text:refund }
    - { when: { "event:type": [payment, sign_pay_callback] }, value: text:payment }
    - text:notice
  # An order paid in diamonds, Douyin's virtual currency, counts those instead of fen.
  amount: { when: { "inner:/currency": ["", CNY] }, value: ["inner:/refund_total_amount", "inner:/total_amount"], currency: "text:CNY", unit: minor }
  time: { value: "inner:/event_time", unit: ms }
  effects:
    - { when: { "event:type": [payment, sign_pay_callback], "event:status": SUCCESS, "inner:/currency": ["", CNY] }, kind: paid, reference: "event:transaction" }
    - { when: { "event:type": [refund, sign_refund_callback], "event:status": SUCCESS, "inner:/currency": ["", CNY] }, kind: refunded, reference: ["inner:/refund_id", "inner:/pay_refund_id"] }
  payment: ["inner:/order_id", "inner:/pay_order_id"]
  overrides:
    amount: { when: { "event:type": payment, "inner:/currency": ["", CNY], "inner:/discount_amount": "*" }, value: "inner:/total_amount", less: "inner:/discount_amount", currency: "text:CNY", unit: minor }
  merchant: inner:/merchant_uid
  app: inner:/app_id
  announces:
    # Paid in diamonds.
    - { when: { "event:type": payment, "event:status": SUCCESS }, money: in }
  no-movement:
    - { "event:type": pre_create_refund }
    - { "event:type": [settle, sign_callback] }
    - { "event:status": [CANCEL, FAIL, TIME_OUT] }

answers:
  success:
    status: 200
    content-type: application/json
    body: '{{"err_no":0,"err_tips":"success"}'
    accepts: { "json:/err_no": "0" }

samples:
  - defaults: { type: payment, currency: CNY }
    headers: { Content-Type: application/json, Byte-Timestamp: "${ts}", Byte-Nonce-Str: "${nonce}", Byte-Signature: "${signature}" }
    body: '{"version":"3.0","type":"${type}","msg":"{\"out_order_no\":\"${order}\",\"order_id\":\"${transaction}\",\"status\":\"SUCCESS\",\"total_amount\":${amount},\"event_time\":${day-epoch}000}"}'

page:
  title-zh: "抖音通用交易系统"
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  booking-en: "A payment books `total_amount` less `discount_amount`. A refund takes the order of its payment. Periodic deductions and their refunds are booked too. Orders paid in diamonds name no amount of money and are reported. Do not point extension points such as `pre_create_refund` here: they expect a decision from your own service."
  booking-zh: "支付按 `total_amount` 减去 `discount_amount` 入账。退款沿用原支付的订单号。周期代扣及其退款同样入账。钻石支付的订单不含货币金额，只报告。`pre_create_refund` 等扩展点需要你的服务作出决定，请勿指向这里。"
  key-public-key-zh: "该小程序的平台公钥；可同时填写多把"
  key-test-private-key-zh: "自备的 RSA 密钥，仅用于生成测试回调"
  retries-for: 0h
  dashboard-en: "Pass the URL as `payNotifyUrl` with each order and `notify_url` with each refund. The platform's public key is in the mini-program's development settings."
  dashboard-zh: "下单时以 `payNotifyUrl`、退款时以 `notify_url` 传入该地址。平台公钥见小程序的开发设置。"
  retries-en: not documented
  retries-zh: 未查到公开说明
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 未与 SDK 对照；按公开集成的做法实现
sources:
  - "signature, fields: likuisuper/pay-gateway common/client/douyinGeneralTrade"
