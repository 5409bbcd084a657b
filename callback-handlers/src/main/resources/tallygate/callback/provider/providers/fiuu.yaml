name: fiuu
title: Fiuu (Razer Merchant Services)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret key of the merchant profile (not the verify key)

verify:
  # hyperswitch-prism fiuu.rs: MD5 over date, domain, an inner MD5, application code and secret.
  - mode: payment
    when: { "field:RefundID": "" }
    signature: { from: "field:skey", encoding: hex }
    content: "{field:paydate}{field:domain}{({field:tranID}{field:orderid}{field:status}{field:domain}{field:amount}{field:currency})|md5|hex}{field:appcode}{secret}"
    algorithm: md5
  # Same source: refunds are signed over their own fields.
  - mode: refund
    when: { "field:RefundID": "*" }
    signature: { from: ["field:signature", "field:Signature"], encoding: hex }
    content: "{field:RefundType}{field:MerchantID}{field:RefID}{field:RefundID}{field:TxnID}{field:Amount}{field:Status}{secret}"
    algorithm: md5

events:
  body: json-or-form
  id:
    - { when: { "field:RefundID": "*" }, value: "{field:RefundID}:{field:Status}" }
    - { when: { "field:status": "00" }, value: field:tranID }
    - { when: { "field:status": "11" }, value: field:tranID }
    - "{field:tranID}:{field:status}"
  type:
    - { when: { "field:RefundID": "*" }, value: text:refund }
    - text:payment
  order: ["field:orderid", "field:RefID"]
  transaction: ["field:RefundID", "field:tranID"]
  status: ["field:status", "field:Status"]
  biz-type:
    - { when: { "field:RefundID": "*" }, value: text:refund }
  amount: { value: ["field:amount", "field:Amount"], currency: ["field:currency", "text:MYR"], unit: major }
  time: { value: "field:paydate", unit: local, pattern: "yyyy-MM-dd HH:mm:ss", zone: "+08:00" }
  effects:
    - { when: { "field:RefundID": "", "field:status": "00" }, kind: paid, reference: "field:tranID" }
    - { when: { "field:RefundID": "*", "field:Status": "00" }, kind: refunded, reference: "field:RefundID" }
  merchant: ["field:domain", "field:MerchantID"]
  payment: ["field:tranID", "field:TxnID"]
  inherits-order: [{ "field:RefundID": "*" }]
  overrides:
    # The same id can succeed later.
    id: { when: { "field:status": "11" }, value: "{event:id}:{event:status}" }
    amount:
      - { when: { "field:currency": "RM" }, value: "field:amount", currency: "text:MYR", unit: major }
  no-movement:
    - { "event:status": ["11", "22"] }

answers:
  # The callback URL (nbcb=1) waits for this token (from memory); the notification URL reads nothing.
  success:
    - { when: { "field:nbcb": "1" }, status: 200, content-type: text/plain, body: "CBTOKEN:MPSTATOK", accepts: { body: "*CBTOKEN:MPSTATOK*" } }
    - { status: 200 }

samples:
  - mode: payment
    defaults: { type: "00", currency: MYR }
    unit: major
    headers: { Content-Type: application/x-www-form-urlencoded }
    body: "tranID=${transaction}&orderid=${order}&status=${type}&domain=shop&amount=${amount}&currency=${currency}&paydate=${day}+08%3A00%3A00&appcode=${event}&channel=credit&error_code=&error_desc=&nbcb=1&skey=${signature}"

page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  key-secrets-zh: "商户资料中的 secret key（不是 verify key）"
  dashboard-en: Transaction › Settings, the notification and callback URLs; the secret key is under Profile.
  dashboard-zh: 在商户后台 Settings 中填写 Notification URL 与 Callback URL；secret key 位于 Profile。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch-prism fiuu.rs"
