name: vnpay
title: VNPAY
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the hash secret (vnp_HashSecret)

verify:
  # lehuygiang28/vnpay: HMAC-SHA512 over the query's parameters that are not empty, sorted, form-encoded; the hash and its type left
  # out. The browser's return URL carries the same parameters: do not register this endpoint there.
  - mode: ipn
    signature: { from: ["query:vnp_SecureHash"], encoding: hex }
    canonical: { of: query, prefix: vnp_, except: [vnp_SecureHash, vnp_SecureHashType], order: name, write: pair-encoded, join: "&" }
    content: "{canonical}"
    algorithm: hmac-sha512

events:
  body: query
  id: ["query:vnp_TransactionNo", "{query:vnp_TxnRef}:{query:vnp_ResponseCode}"]
  type: text:ipn
  order: query:vnp_TxnRef
  transaction: query:vnp_TransactionNo
  status: query:vnp_ResponseCode
  # Dong times 100, although the dong has no decimals.
  amount: { value: "query:vnp_Amount", currency: "text:VND", unit: hundredths }
  time: { value: "query:vnp_PayDate", unit: local, pattern: "yyyyMMddHHmmss", zone: "+07:00" }
  digest: ["query:vnp_TransactionStatus", "query:vnp_TmnCode"]
  effects:
    - { when: { "query:vnp_ResponseCode": "00", "query:vnp_TransactionStatus": "00" }, kind: paid, reference: "query:vnp_TransactionNo" }
  merchant: query:vnp_TmnCode
  overrides:
    # All abandoned payments have the transaction number 0.
    id: { when: { "event:transaction": "0" }, value: "{query:vnp_TxnRef}:{query:vnp_ResponseCode}" }
  announces:
    # Debited, but held as suspicious.
    - { when: { "event:status": "07" }, money: in }
  no-movement:
    - { "event:status": "!00" }
    - { "query:vnp_TransactionStatus": ["01", "02"] }

answers:
  # ipn-result-for-vnpay.constant.ts: 00 ends the retries, 97 is a bad checksum, 99 asks for a retry.
  success:
    status: 200
    content-type: application/json
    body: '{{"RspCode":"00","Message":"Confirm Success"}'
    # 02: the order was already confirmed.
    accepts: { "json:/RspCode": ["00", "02"] }
  refuse: { status: 401, content-type: application/json, body: '{{"RspCode":"97","Message":"Invalid Checksum"}' }
  try-again: { status: 503, content-type: application/json, body: '{{"RspCode":"99","Message":"Unknown error"}' }

samples:
  - defaults: { type: "00", currency: VND }
    unit: hundredths
    method: GET
    query: "vnp_Amount=${amount}&vnp_BankCode=NCB&vnp_OrderInfo=${event}&vnp_PayDate=${day-digits}080000&vnp_ResponseCode=${type}&vnp_TmnCode=SHOP0001&vnp_TransactionNo=${transaction}&vnp_TransactionStatus=00&vnp_TxnRef=${order}&vnp_SecureHash=${signature}"

page:
  support: payment-only
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  key-secrets-zh: "VNPAY 提供的 hash secret（vnp_HashSecret）"
  retries-for: 1d
  dashboard-en: VNPAY registers the IPN URL for the terminal; give it to your contact there.
  dashboard-zh: IPN URL 由 VNPAY 为终端登记，请提供给您的对接人。
  retries-en: until RspCode 00 or 02 is returned (unconfirmed)
  retries-zh: 直到应答 RspCode 00 或 02（未经核实）
  proven-en: follows the algorithm of a community library's own tests; not part of the test suite
  proven-zh: 社区库的测试 的公式；本构建的测试未运行该库
sources:
  - "signature, answers: lehuygiang28/vnpay"
