name: allinpay
title: Allinpay Shouyinbao (通联收银宝)
keys:
  public-key:
    kind: public-key
    required: true
    meaning: Allinpay's RSA public key
  test-private-key:
    kind: test-private-key
    meaning: an RSA key of your own, for making test callbacks only

verify:
  - mode: rsa
    keys: { from: public-key }
    signature: { from: "form:sign", encoding: base64 }
    canonical: { of: form, except: [sign], order: name }
    content: "{canonical}"
    algorithm: rsa-sha1
    algorithm-from: { value: "form:signtype", allowed: { RSA: rsa-sha1, rsa: rsa-sha1 } }

events:
  id: "{form:trxid}:{form:trxstatus}"
  type: form:trxcode
  order: ["form:cusorderid", "form:outtrxid"]
  transaction: form:trxid
  status: form:trxstatus
  biz-type: { when: { "event:type": [VSP002, VSP003, VSP302, VSP303, VSP502, VSP503, VSP506, VSP507, VSP512, VSP513, VSP532, VSP533, VSP542, VSP543, VSP552, VSP553, VSP612, VSP613, VSP622, VSP623] }, value: text:refund }
  amount: { value: "form:trxamt", currency: "text:CNY", unit: minor }
  time: { value: "form:paytime", unit: local, pattern: yyyyMMddHHmmss, zone: "+08:00" }
  digest: ["form:cusid"]
  customer: form:acct
  effects:
    - { when: { "event:type": [VSP001, VSP301, VSP501, VSP505, VSP511, VSP531, VSP534, VSP535, VSP541, VSP551, VSP611, VSP621], "event:status": "0000" }, kind: paid, reference: "event:transaction" }
    # Cancellations and refunds.
    - { when: { "event:type": [VSP002, VSP003, VSP302, VSP303, VSP502, VSP503, VSP506, VSP507, VSP512, VSP513, VSP532, VSP533, VSP542, VSP543, VSP552, VSP553, VSP612, VSP613, VSP622, VSP623], "event:status": "0000" }, kind: refunded, reference: "event:transaction" }
  payment: [{ when: { "event:type": [VSP002, VSP003, VSP302, VSP303, VSP502, VSP503, VSP506, VSP507, VSP512, VSP513, VSP532, VSP533, VSP542, VSP543, VSP552, VSP553, VSP612, VSP613, VSP622, VSP623] }, value: "form:srctrxid" }, "event:transaction"]
  # A refund's own reqsn is not the order.
  inherits-order: [{ "event:type": [VSP002, VSP003, VSP302, VSP303, VSP502, VSP503, VSP506, VSP507, VSP512, VSP513, VSP532, VSP533, VSP542, VSP543, VSP552, VSP553, VSP612, VSP613, VSP622, VSP623], "form:srctrxid": "*" }]
  merchant: form:cusid
  app: form:appid
  no-movement: [{ "event:status": "!0000" }]

answers:
  success: { status: 200, content-type: text/plain, body: success }

samples:
  - defaults: { type: VSP501, currency: CNY }
    headers: { Content-Type: application/x-www-form-urlencoded }
    body: "trxcode=${type}&trxid=${transaction}&cusorderid=${order}&trxamt=${amount}&trxstatus=0000&paytime=${day-digits}000000&signtype=RSA&sign=${signature}"

page:
  title-zh: "通联收银宝"
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  booking-en: "Place orders with `signtype: RSA`; MD5 and SM2 are not supported. `merchant-id` is your `cusid`. A refund or cancellation is booked if Allinpay notifies it, on the order of the payment in `srctrxid`."
  booking-zh: "下单时请使用 `signtype: RSA`，不支持 MD5 与 SM2。`merchant-id` 即你的 `cusid`。通联发来退款或撤销通知时，按 `srctrxid` 所指支付的订单入账。"
  key-public-key-zh: "通联的 RSA 公钥"
  key-test-private-key-zh: "自备的 RSA 密钥，仅用于生成测试回调"
  dashboard-en: "Pass the URL as `notify_url` with each order."
  dashboard-zh: "下单时以 `notify_url` 传入该地址。"
  retries-en: not documented
  retries-zh: 未查到公开说明
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 未与 SDK 对照；按公开集成的做法实现
sources:
  - "signature: maajiko/Epay plugins/allinpay; fields and transaction codes: public Java, Go and PHP clients"
  - "customer: maajiko/Epay plugins/allinpay; go-pay/gopay allinpay"
