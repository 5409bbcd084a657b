name: skrill
title: Skrill
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the secret word of the merchant account
  trust-unsigned-fields:
    kind: plain
    meaning: "true books events although amount and currency, as the buyer paid them, are not signed; default false"
  merchant-email:
    kind: plain
    meaning: "the email address of your Skrill account; distinguishes payouts from payments"

verify:
  # offsite_payments, test vector: MD5 over merchant, order, the upper-case MD5 of the secret word, amount, currency and state.
  # amount and currency (the payer's) are not covered, mb_amount and mb_currency (the merchant's) are.
  - mode: md5sig
    signature: { from: "form:md5sig", encoding: hex }
    content: "{form:merchant_id}{form:transaction_id}{secret|md5|hex|upper}{form:mb_amount}{form:mb_currency}{form:status}"
    algorithm: md5

events:
  body: form
  id: "{form:mb_transaction_id}:{form:status}"
  type: form:status
  order: form:transaction_id
  transaction: form:mb_transaction_id
  status: form:status
  biz-type:
    - { when: { "form:pay_from_email": "{key:merchant-email}", "form:pay_to_email": "!{key:merchant-email}" }, value: text:payout }
    - { when: { "form:status": "-3" }, value: text:dispute }
  amount: { value: "form:mb_amount", currency: "form:mb_currency", unit: major }
  digest: ["form:merchant_id"]
  # The sender of a payout is the merchant.
  customer: ["form:customer_id", { when: { "form:pay_from_email": "!{key:merchant-email}" }, value: "form:pay_from_email" }]
  effects:
    # By the merchant's own id: Skrill's is not covered by the signature.
    - { when: { "form:pay_from_email": "{key:merchant-email}", "form:pay_to_email": "!{key:merchant-email}", "form:status": "2" }, kind: paid-out, reference: "form:transaction_id" }
    - { when: { "form:status": "2" }, kind: paid, reference: "form:transaction_id" }
    - { when: { "form:status": "-3" }, kind: charged-back, reference: "form:transaction_id" }
  merchant: form:merchant_id
  payment: "form:transaction_id"
  overrides:
    # After a conversion, mb_amount can have more decimals than its currency.
    amount:
      - { when: { "key:trust-unsigned-fields": "true", "form:amount": "*" }, value: "form:amount", currency: "form:currency", unit: major }
  no-movement:
    - { "event:status": ["0", "-1", "-2"] }

samples:
  - defaults: { type: "2", currency: EUR }
    unit: major
    headers: { Content-Type: application/x-www-form-urlencoded }
    body: "md5sig=${signature}&transaction_id=${order}&amount=${amount}&pay_to_email=shop%40example.com&mb_currency=${currency}&currency=${currency}&mb_transaction_id=${transaction}&mb_amount=${amount}&merchant_id=20000001&status=${type}&Field1=${event}"

page:
  support: payment-only
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: booked
  booking-en: "With `trust-unsigned-fields: false`, the signed `mb_amount` is booked, in the currency of your Skrill account. After a conversion it can have too many decimals and is then not booked. A notification whose sender is `merchant-email` is a payout. `paid-out` changes no order."
  booking-zh: "设置 `trust-unsigned-fields: false` 时，按已签名的 `mb_amount`（Skrill 账户币种）入账；换汇后小数位过多时不入账。付款方为 `merchant-email` 的通知是付款（payout）。`paid-out` 不影响订单金额。"
  key-secrets-zh: "商户账户的 secret word"
  key-merchant-email-zh: "Skrill 账户的邮箱地址，用于区分付款（payout）与收款"
  dashboard-en: status_url of each payment; set the secret word under Settings › Developer Settings.
  dashboard-zh: 在每笔付款的 status_url 中填写；secret word 位于 Settings › Developer Settings。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: published sample with its expected signature; not part of the test suite
  proven-zh: 公开样例及其已知结果；本构建的测试未运行
sources:
  - "signature: activemerchant/offsite_payments moneybookers and tests"
  - "payouts: docs.paysafe.com, payout status notification"
  - "customer: activemerchant/offsite_payments moneybookers; the status report types of public integrations"
