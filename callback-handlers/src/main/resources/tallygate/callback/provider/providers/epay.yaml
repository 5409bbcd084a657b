name: epay
title: Epay (易支付)
keys:
  secrets:
    kind: secrets
    meaning: the merchant key, for version 1 (MD5)
  public-key:
    kind: public-key
    meaning: the platform's public key, for version 2 (RSA)

verify:
  - mode: md5
    when: { "field:sign_type": "!RSA" }
    signature: { from: "field:sign", encoding: hex }
    canonical: { except: [sign, sign_type], order: name }
    content: "{canonical}{secret}"
    algorithm: md5
  - mode: rsa
    when: { "field:sign_type": RSA }
    keys: { from: public-key }
    signature: { from: "field:sign", encoding: base64 }
    canonical: { except: [sign, sign_type], order: name }
    content: "{canonical}"
    algorithm: rsa-sha256

events:
  id: "{field:trade_no}:{field:trade_status}"
  type: text:payment
  order: field:out_trade_no
  transaction: field:trade_no
  status: field:trade_status
  amount: { value: "field:money", currency: "text:CNY", unit: major }
  digest: ["field:pid"]
  customer: field:buyer
  effects:
    # The buyer sees the shop's payment request, which has the same key and scheme. Only a request has a notify_url.
    - { when: { "event:status": TRADE_SUCCESS, canonical: "!*notify_url=*" }, kind: paid, reference: "event:transaction" }
  merchant: field:pid
  no-movement:
    - { "event:status": [WAIT_BUYER_PAY, TRADE_CLOSED] }

answers:
  success: { status: 200, content-type: text/plain, body: success, accepts: { "{body|lower}": "*success*" } }
  refuse: { status: 401, content-type: text/plain, body: fail }

samples:
  - method: GET
    defaults: { currency: CNY }
    unit: major
    query: "pid=1001&trade_no=${transaction}&out_trade_no=${order}&type=alipay&name=product&money=${amount}&trade_status=TRADE_SUCCESS&sign=${signature}&sign_type=MD5"

page:
  title-zh: "易支付"
  support: payment-only
  refunds: not-sent
  chargebacks: not-sent
  reconciliation-only-en: "Refunds have no notification: book one when you make it."
  reconciliation-only-zh: "退款没有通知，请在发起退款时自行入账。"
  booking-en: "`merchant-id` is your `pid`. Only version 2 requires it."
  booking-zh: "`merchant-id` 即你的 `pid`，仅 V2 接口必填。"
  key-secrets-zh: "商户密钥，用于 V1 接口（MD5）"
  key-public-key-zh: "平台公钥，用于 V2 接口（RSA）"
  dashboard-en: "Pass the URL as `notify_url` with each order, without a query of your own."
  dashboard-zh: "下单时以 `notify_url` 传入该地址，不要附带自己的查询参数。"
  retries-en: not documented; each operator of the platform sets its own
  retries-zh: 未查到公开说明，由各平台自行设置
  proven-en: follows the platform's own source code; tested with requests that the tests sign by its formula
  proven-zh: 依据平台自身的源码实现；测试按其公式自行签名
sources:
  - "signature, fields: maajiko/Epay includes/lib/Payment.php, includes/functions.php and plugins/epay"
  - "customer: maajiko/Epay includes/functions.php"
