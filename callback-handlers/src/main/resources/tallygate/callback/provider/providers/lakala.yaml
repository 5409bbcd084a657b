name: lakala
title: Lakala (拉卡拉)
keys:
  certificate:
    kind: certificate
    required: true
    meaning: Lakala's notification certificate (lkl-apigw-v1.cer) as PEM, or its public key
  test-private-key:
    kind: test-private-key
    meaning: an RSA key of your own, for making test callbacks only

verify:
  - mode: sha256-with-rsa
    keys: { from: certificate }
    signature: { from: "header:Authorization", parse: match, encoding: base64, pattern: '^(?>.*?LKLAPI-SHA256withRSA )(?=.*(?<!\w)timestamp="?(?<ts>[0-9]+))(?=.*(?<!\w)nonce_str="?(?<nonce>[^", ]+))(?=.*(?<!\w)signature="?(?<sig>[^", ]+))' }
    time: { from: "sig:ts", unit: auto, judged: when-configured }
    content: "{ts}\n{sig:nonce}\n{body}\n"
    algorithm: rsa-sha256

events:
  # QR and in-app payments are flat; the hosted cashier wraps the trade in its order.
  id: "{event:type}:{event:transaction}:{event:status}"
  type: ["json:/order_trade_info/trade_type", { when: { "json:/trade_no": "*" }, value: "text:PAY" }, "text:ORDER"]
  order: ["json:/out_trade_no", "json:/out_order_no"]
  transaction: ["json:/trade_no", "json:/order_trade_info/trade_no"]
  status: ["json:/order_trade_info/trade_status", "json:/trade_status", "json:/trade_state", "json:/order_status"]
  biz-type: { when: { "event:type": [REFUND, CANCEL] }, value: text:refund }
  amount: { value: ["json:/order_trade_info/trade_amount", "json:/total_amount"], currency: "text:CNY", unit: minor }
  time:
    - { value: "json:/trade_time", unit: local, pattern: yyyyMMddHHmmss, zone: "+08:00" }
    - { value: "json:/order_trade_info/trade_time", unit: local, pattern: yyyyMMddHHmmss, zone: "+08:00" }
  digest: ["json:/merchant_no"]
  # For Alipay, user_id1 is the login name and not an id.
  customer: ["json:/user_id2", "json:/order_trade_info/user_id2"]
  effects:
    - { when: { "event:type": PAY, "event:status": [SUCCESS, S] }, kind: paid, reference: "event:transaction" }
    - { when: { "event:type": [REFUND, CANCEL], "event:status": S }, kind: refunded, reference: "event:transaction" }
  payment: [{ when: { "event:type": [REFUND, CANCEL] }, value: "json:/order_trade_info/origin_trade_no" }, "event:transaction"]
  merchant: json:/merchant_no
  no-movement:
    - { "event:status": [INIT, CREATE, FAIL, DEAL, UNKNOWN, CLOSE, F, C] }
    - { "event:type": ORDER, "event:status": ["0", "1", "3", "4", "5", "7"] }

answers:
  success:
    status: 200
    content-type: application/json
    body: '{{"code":"SUCCESS","message":"执行成功"}'
    accepts: { "json:/code": SUCCESS }

samples:
  - defaults: { currency: CNY }
    headers: { Content-Type: application/json, Authorization: 'LKLAPI-SHA256withRSA timestamp="${ts}",nonce_str="${nonce}",signature="${signature}"' }
    body: '{"out_trade_no":"${order}","trade_no":"${transaction}","trade_status":"SUCCESS","total_amount":"${amount}","account_type":"WECHAT","trade_time":"${day-digits}000000"}'

page:
  title-zh: "拉卡拉"
  support: payment-only
  refunds: booked
  refund-notice: optional
  chargebacks: not-sent
  booking-en: "QR and in-app payments and the hosted cashier are booked, the cashier with its refunds and cancellations. `merchant-id` is your `merchant_no`. Keep your order numbers unguessable."
  booking-zh: "聚合主扫与收银台的支付均入账，收银台的退款与撤销也入账。`merchant-id` 即你的 `merchant_no`。请使用不可猜测的订单号。"
  reconciliation-only-en: "No notification is known for a refund of a QR or in-app payment: book one when you make it."
  reconciliation-only-zh: "未发现聚合主扫退款的通知，请在发起退款时自行入账。"
  key-certificate-zh: "拉卡拉的异步通知验签证书（lkl-apigw-v1.cer，PEM 格式），或其公钥"
  key-test-private-key-zh: "自备的 RSA 密钥，仅用于生成测试回调"
  dashboard-en: "Pass the URL as `notify_url` with each order."
  dashboard-zh: "下单时以 `notify_url` 传入该地址。"
  retries-en: not documented
  retries-zh: 未查到公开说明
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 未与 SDK 对照；按公开集成的做法实现
sources:
  - "signature, fields: maajiko/Epay plugins/lakala, and the notification types of public Go clients"
  - "customer: maajiko/Epay plugins/lakala, and the notification types of public Java clients"
