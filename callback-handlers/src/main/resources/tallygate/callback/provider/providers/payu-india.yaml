name: payu-india
title: PayU India
keys:
  merchant-key:
    kind: plain
    required: true
    meaning: the merchant key; part of what is signed
  secrets:
    kind: secrets
    required: true
    meaning: the salts, version 1 and later ones as long as both are in use
  pre-authorize:
    kind: plain
    meaning: "true treats every success as an authorisation; default false"

verify:
  # docs.payu.in, transaction callback: the reverse hash, SHA-512 over salt, status, five empty places, udf5 to udf1 and so on;
  # the fee, which PayU spells in two ways, is prepended if present. mihpayid and mode are not covered.
  - mode: reverse hash
    signature: { from: "field:hash", encoding: hex }
    content:
      - "[[{field:additionalCharges}|]]{secret}|{field:status}||||||{field:udf5}|{field:udf4}|{field:udf3}|{field:udf2}|{field:udf1}|{field:email}|{field:firstname}|{field:productinfo}|{field:amount}|{field:txnid}|{key:merchant-key}"
      - "[[{field:additional_charges}|]]{secret}|{field:status}||||||{field:udf5}|{field:udf4}|{field:udf3}|{field:udf2}|{field:udf1}|{field:email}|{field:firstname}|{field:productinfo}|{field:amount}|{field:txnid}|{key:merchant-key}"
    algorithm: sha512

events:
  body: json-or-form
  id: field:mihpayid
  type: text:payment
  order: field:txnid
  transaction: field:mihpayid
  status: field:status
  # Rupees; the notification has no currency.
  amount: { value: "field:amount", currency: "text:INR", unit: major }
  time: { value: "field:addedon", unit: local, pattern: "yyyy-MM-dd HH:mm:ss", zone: "+05:30" }
  digest: ["field:productinfo", "field:email"]
  customer: field:email
  effects:
    # By the merchant's own id: PayU's is not covered by the hash.
    - { when: { "field:status": success, "key:pre-authorize": "true" }, kind: authorised, reference: "field:txnid" }
    - { when: { "field:status": success, "field:unmappedstatus": auth }, kind: authorised, reference: "field:txnid" }
    - { when: { "field:status": success }, kind: paid, reference: "field:txnid" }
  merchant: field:key
  overrides:
    # The same id can succeed later.
    id:
      - { when: { "event:status": "!success" }, value: "{event:id}:{event:status}" }
      - { when: { "field:unmappedstatus": auth }, value: "{event:id}:auth" }
  # Refunds name the payment by PayU's id only.
  references: event:transaction
  no-movement:
    - { "event:status": [failure, failed, pending] }

answers:
  success: { status: 200 }

samples:
  - defaults: { type: success, currency: INR }
    unit: major
    headers: { Content-Type: application/x-www-form-urlencoded }
    body: "mihpayid=${transaction}&mode=UPI&status=${type}&unmappedstatus=captured&key=${key:merchant-key}&txnid=${order}&amount=${amount}&addedon=${day}+08%3A00%3A00&productinfo=${event}&firstname=Asha&lastname=&email=asha%40example.com&phone=9000000000&udf1=&udf2=&udf3=&udf4=&udf5=&hash=${signature}"

page:
  support: payment-only
  needs-api: yes
  refunds: booked
  chargebacks: rejected
  booking-en: "Only the unsigned `unmappedstatus` distinguishes a pre-authorisation from a payment, so a buyer could alter it. If you use `pre_authorize=1`, set `pre-authorize: true` on every endpoint with this salt and book payments from PayU's API.\n\nRefund callbacks have no hash. With `confirm-refunds: true`, each is confirmed with PayU's API and booked as `refunded`. With `false`, they wait and raise `provider-not-asked`. Dispute callbacks have no hash either and are rejected."
  booking-zh: "预授权与支付的区别仅在未签名的 `unmappedstatus`，买家可以篡改。若使用 `pre_authorize=1`，请在使用该 salt 的所有端点设置 `pre-authorize: true`，并按 PayU API 的结果入账。\n\n退款回调没有 hash。设置 `confirm-refunds: true` 后，每笔退款经 PayU API 确认后记为 `refunded`；设为 `false` 时，回调保持等待并触发 `provider-not-asked`。拒付回调同样没有 hash，会被拒绝。"
  key-merchant-key-zh: "merchant key；参与签名"
  key-secrets-zh: "salt，v1 与更新版本在并用期间同时填写"
  key-pre-authorize-zh: "设为 true 后所有 success 均视为授权；默认 false"
  dashboard-en: Developers › Webhooks › Create; key and salt are under Developers › API Details.
  dashboard-zh: 在 Developers › Webhooks 中创建；key 与 salt 位于 Developers › API Details。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as documented
  proven-zh: 仅按文档公式
  key-confirm-refunds-zh: "设为 true 后用第一个 salt 调用 PayU API 确认退款回调；默认 false"
sources:
  - "hash: docs.payu.in/docs/transaction-callback-1; fields: docs.payu.in/reference/partner-payment-webhooks"
  - "statuses: docs.payu.in, payment state explanations"
  - "refund query: docs.payu.in/reference/check_action_status_api_with_request_id"
  - "customer: docs.payu.in/docs/webhook-events-and-sample-payloads"
