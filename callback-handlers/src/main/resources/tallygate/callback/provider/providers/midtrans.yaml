name: midtrans
title: Midtrans
keys:
  secrets:
    kind: secrets
    meaning: the server key (for payout notifications the merchant key)
  public-key:
    kind: public-key
    meaning: Midtrans' public key for SNAP-BI notifications
  test-private-key:
    kind: test-private-key
    meaning: a key of your own, for making SNAP-BI test notifications only
  trust-unsigned-fields:
    kind: plain
    meaning: "true books events although the signature of classic notifications covers neither transaction_status nor the refund amount; default false"

verify:
  # docs.midtrans.com, HTTP notification: SHA-512 over four texts. transaction_status and fraud_status are not covered.
  - mode: http notification
    when: { "header:X-Signature": "", "header:Iris-Signature": "" }
    signature: { from: "json:/signature_key", encoding: hex }
    content: "{json:/order_id}{json:/status_code}{json:/gross_amount}{secret}"
    algorithm: sha512
  # midtrans-java SnapBi.java: RSA-SHA256 over method, Midtrans' own path, the digest of the minified body and the timestamp.
  - mode: snap-bi
    when: { "header:X-Signature": "*" }
    keys: { from: public-key }
    signature: { from: "header:X-Signature", encoding: base64 }
    time: { from: "header:X-Timestamp", unit: iso, judged: when-configured }
    content:
      - "POST:{path}:{body|minify|sha256|hex}:{ts}"
      - "POST:{rest}:{body|minify|sha256|hex}:{ts}"
    algorithm: rsa-sha256
  # docs.midtrans.com, payouts (Iris): SHA-512 over body and merchant key.
  - mode: iris payout
    when: { "header:Iris-Signature": "*" }
    signature: { from: "header:Iris-Signature", encoding: hex }
    content: "{body}{secret}"
    algorithm: sha512

events:
  id:
    - { when: { "header:X-Signature": "*" }, value: "{json:/originalReferenceNo}:{json:/latestTransactionStatus}" }
    - { when: { "header:Iris-Signature": "*" }, value: "{json:/reference_no}:{json:/status}" }
    - "{json:/transaction_id}:{json:/transaction_status}[[:{json:/refund_amount}]]"
  type:
    - { when: { "header:X-Signature": "*" }, value: "{path|after(/v1.0/)}" }
    - json:/transaction_status
    - json:/status
  order: ["json:/order_id", "json:/originalPartnerReferenceNo", "json:/trxId"]
  transaction: ["json:/transaction_id", "json:/originalReferenceNo", "json:/reference_no"]
  status: ["json:/transaction_status", "json:/latestTransactionStatus", "json:/status"]
  biz-type:
    - { when: { "json:/latestTransactionStatus": "04" }, value: text:refund }
    - { when: { "header:Iris-Signature": "*" }, value: text:payout }
    - { when: { "json:/transaction_status": [refund, partial_refund] }, value: text:refund }
    - { when: { "json:/transaction_status": "*chargeback*" }, value: text:dispute }
  amount:
    - { value: "json:/gross_amount", currency: ["json:/currency", "text:IDR"], unit: major }
    - { value: "json:/amount/value", currency: ["json:/amount/currency", "text:IDR"], unit: major }
    - { value: "json:/amount", currency: "text:IDR", unit: major }
  time: { value: "json:/transaction_time", unit: local, pattern: "yyyy-MM-dd HH:mm:ss", zone: "+07:00" }
  digest: ["json:/status_code", "json:/fraud_status"]
  effects:
    # Only SNAP-BI signs the state itself.
    - { when: { "header:X-Signature": "*", "json:/latestTransactionStatus": "00" }, kind: paid, reference: "json:/originalReferenceNo" }
    - { when: { "header:X-Signature": "*", "json:/additionalInfo/paymentFlagStatus": "00" }, kind: paid, reference: "event:transaction" }
    - { when: { "header:X-Signature": "*", "json:/latestTransactionStatus": "04" }, kind: refunded, reference: "{event:transaction}:total[[:{event:amount}]]", basis: "running-total" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["capture", "settlement"], "json:/status_code": "200", "json:/fraud_status": ["accept", ""] }, kind: paid, reference: "event:transaction" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["cancel", "deny"] }, kind: payment-reversed, reference: "event:transaction", reverses: "paid:{event:transaction}" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["*refund"], "json:/status_code": "200", "json:/refunds/-/refund_amount": "*" }, kind: refunded, reference: ["{json:/transaction_id}:{json:/refunds/-/refund_chargeback_id}", "{json:/transaction_id}:{json:/refunds/-/refund_key}"] }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["*refund"], "json:/status_code": "200" }, kind: refunded, reference: "{event:transaction}:total[[:{event:amount}]]", basis: "running-total" }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["*chargeback"], "json:/status_code": "200", "json:/refunds/-/refund_amount": "*" }, kind: charged-back, reference: ["{json:/transaction_id}:{json:/refunds/-/refund_chargeback_id}", "{json:/transaction_id}:{json:/refunds/-/refund_key}"] }
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["*chargeback"], "json:/status_code": "200" }, kind: charged-back, reference: "{event:transaction}:total[[:{event:amount}]]", basis: "running-total" }
  merchant: ["json:/merchant_id", "json:/merchantId"]
  payment: event:transaction
  overrides:
    id:
      # A challenged capture is reported again once accepted, and a refund once the bank confirms it.
      - { when: { "json:/fraud_status": challenge }, value: "{event:id}:challenge" }
      - { when: { "json:/refunds/0/refund_amount": "*" }, value: "{event:id}:{digest:/refunds}" }
      - { when: { "json:/latestTransactionStatus": "04" }, value: "{event:id}:{digest:/additionalInfo}" }
    transaction: ["event:transaction", "json:/referenceNo", "json:/paymentRequestId", "json:/trxId"]
    status: json:/additionalInfo/paymentFlagStatus
    amount:
      # A fee that the buyer bears is not the order's money, also when all of it goes back.
      - { when: { "key:trust-unsigned-fields": "true", "json:/gross_amount": ">{json:/extra_info/gross_amount_info/original_amount}", "json:/transaction_status": [pending, authorize, capture, settlement, refund, chargeback], "json:/refunds/0/refund_amount": "" }, value: "json:/extra_info/gross_amount_info/original_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      - { when: { "key:trust-unsigned-fields": "true", "json:/refunds/-/refund_amount": ">{json:/extra_info/gross_amount_info/original_amount}" }, value: "json:/extra_info/gross_amount_info/original_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      - { when: { "key:trust-unsigned-fields": "true", "json:/gross_amount": ">{json:/metadata/extra_info/gross_amount_info/original_amount}", "json:/transaction_status": [pending, authorize, capture, settlement, refund, chargeback], "json:/refunds/0/refund_amount": "" }, value: "json:/metadata/extra_info/gross_amount_info/original_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      - { when: { "key:trust-unsigned-fields": "true", "json:/refunds/-/refund_amount": ">{json:/metadata/extra_info/gross_amount_info/original_amount}" }, value: "json:/metadata/extra_info/gross_amount_info/original_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      # The outer refund_amount is the running total.
      - { when: { "json:/transaction_status": ["*refund", "*chargeback"], "json:/refunds/-/refund_amount": "*" }, value: "json:/refunds/-/refund_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      - { when: { "json:/transaction_status": "partial_*" }, value: "json:/refund_amount", currency: ["json:/currency", "text:IDR"], unit: major }
      - { when: { "json:/latestTransactionStatus": "04" }, value: "json:/additionalInfo/totalRefundAmount/value", currency: "text:IDR", unit: major }
      - { when: { "json:/paidAmount/value": "*" }, value: "json:/paidAmount/value", currency: ["json:/paidAmount/currency", "text:IDR"], unit: major }
  ping: [{ "json:/order_id": "payment_notif_test_*" }]
  announces:
    # Only the last refund of the list is booked. An earlier one may have had no notification of its own.
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": ["*refund", "*chargeback"], "json:/refunds/1/refund_amount": "*", "json:/refund_amount": "*" }, money: out, total: "json:/refund_amount" }
    # A shop may have waited for the bank's confirmation of a refund from before the opening.
    - { when: { "key:trust-unsigned-fields": "true", "json:/transaction_status": "*refund", "json:/refunds/-/bank_confirmed_at": "*" }, money: out, total: "json:/refund_amount" }
  restates:
    # A card payment was reported when it was captured.
    - { when: { "json:/transaction_status": settlement, "json:/payment_type": credit_card }, value: "json:/transaction_time", unit: local, pattern: "yyyy-MM-dd HH:mm:ss", zone: "+07:00" }
    # A refund was reported when it was requested.
    - { when: { "json:/transaction_status": "*refund", "json:/refunds/-/bank_confirmed_at": "*" }, value: "json:/refunds/-/created_at", unit: local, pattern: "yyyy-MM-dd HH:mm:ss", zone: "+07:00" }
  no-movement:
    - { "event:status": [pending, authorize, expire, failure, deny, cancel, "01", "02", "03", "05", "06", "07", "08", "09"] }
    - { "json:/fraud_status": [challenge, deny] }

answers:
  # SNAP requires a responseCode that names the service.
  success:
    - when: { "header:X-Signature": "*", path: "*/transfer-va/*" }
      status: 200
      content-type: application/json
      body: '{{"responseCode":"2002500","responseMessage":"Successful","virtualAccountData":{{"partnerServiceId":"{json:/partnerServiceId|json-escape}","customerNo":"{json:/customerNo|json-escape}","virtualAccountNo":"{json:/virtualAccountNo|json-escape}","trxId":"{json:/trxId|json-escape}"}}'
      accepts: { "json:/responseCode": "200*" }
    - when: { "header:X-Signature": "*", path: "*/qr/*" }
      status: 200
      content-type: application/json
      body: '{{"responseCode":"2005200","responseMessage":"Successful"}'
      accepts: { "json:/responseCode": "200*" }
    - when: { "header:X-Signature": "*", path: "*" }
      status: 200
      content-type: application/json
      body: '{{"responseCode":"2005600","responseMessage":"Successful"}'
      accepts: { "json:/responseCode": "200*" }

samples:
  - mode: http notification
    defaults: { type: settlement, currency: IDR }
    unit: major
    headers: { Content-Type: application/json }
    body: '{"transaction_time":"${day} 08:00:00","transaction_status":"${type}","transaction_id":"${transaction}","status_message":"${event}","status_code":"200","signature_key":"${signature}","payment_type":"bank_transfer","order_id":"${order}","gross_amount":"${amount}","fraud_status":"accept","currency":"${currency}"}'
  - mode: snap-bi
    defaults: { type: "00", currency: IDR }
    unit: major
    headers: { Content-Type: application/json, X-Timestamp: "${ts}", X-Signature: "${signature}" }
    body: '{"originalPartnerReferenceNo":"${order}","originalReferenceNo":"${transaction}","amount":{"value":"${amount}","currency":"${currency}"},"latestTransactionStatus":"${type}","additionalInfo":{"note":"${event}"}}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  booking-en: "SNAP notifications are fully signed; SNAP refunds are booked only if they carry `additionalInfo.totalRefundAmount`. A classic refund is booked at its first notification that arrives. The bank's confirmation of a refund from before the opening is reported instead, since your shop may have it. A fee that the buyer bears is not booked: the amount is `original_amount`. If a notification lists several refunds, the last is booked; earlier ones that a booked payment lacks are reported."
  booking-zh: "SNAP 通知整体签名；SNAP 退款仅在带有 `additionalInfo.totalRefundAmount` 时入账。经典通知的退款按最先到达的通知入账。启用之前所发起退款的银行确认不入账，而是报告出来，因为商城可能已经记过这笔退款。买家承担的手续费不入账，金额取 `original_amount`。一条通知列出多笔退款时只按最后一笔入账；已入账的支付若缺少更早的退款，会产生差异。"
  key-secrets-zh: "server key（代付通知用 merchant key）"
  key-public-key-zh: "Midtrans 用于 SNAP-BI 通知的公钥"
  key-test-private-key-zh: "自备的密钥，仅用于生成 SNAP-BI 测试通知"
  retries-for: 7h
  dashboard-en: Settings › Configuration (or Payment notification) › Payment Notification URL; keys are under Access Keys.
  dashboard-zh: 在 Settings › Configuration 中填写 Payment Notification URL；密钥位于 Access Keys。
  retries-en: up to five times after 2, 10, 30 minutes, 1.5 and 3.5 hours, depending on the response status (unconfirmed)
  retries-zh: 视返回状态最多五次：2、10、30 分钟，1.5、3.5 小时（未经核实）
  proven-en: algorithm as documented; SNAP-BI as in the official midtrans-java
  proven-zh: 按文档公式；SNAP-BI 与官方 midtrans-java 一致
sources:
  - "fees that the buyer bears: Midtrans' Snap guide, customer_imposed_payment_fee"
  - "HTTP notification: docs.midtrans.com/reference/partner-http-notification"
  - "SNAP-BI: Midtrans/midtrans-java SnapBi.java and tests"
  - "Iris: docs.midtrans.com/reference/notification-payload-1"
