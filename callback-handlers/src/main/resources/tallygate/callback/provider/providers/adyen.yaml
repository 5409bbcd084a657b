name: adyen
title: Adyen (standard webhooks)
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the HMAC key of the webhook, 64 hexadecimal digits; keep the previous one while a new one spreads
  capture:
    kind: plain
    meaning: "the account's capture mode: automatic books AUTHORISATION; manual books CAPTURE; mixed also books an AUTHORISATION whose unsigned operations list offers only REFUND, as for iDEAL"
  book-recaptures:
    kind: plain
    meaning: "true books Adyen's retry of a failed capture, which only the unsigned reason tells from a redelivery; default false"

verify:
  # adyen-java-api-library HMACValidator (executed): every item is signed on its own over eight fields, joined by colons without any
  # escaping; a missing value is empty; the key is hex-decoded; standard Base64.
  - mode: item
    per-item: { list: /notificationItems, item: /NotificationRequestItem }
    keys: { from: secrets, decode: hex }
    signature: { from: "item:/additionalData/hmacSignature", encoding: base64 }
    content: "{item:/pspReference}:{item:/originalReference}:{item:/merchantAccountCode}:{item:/merchantReference}:{item:/amount/value}:{item:/amount/currency}:{item:/eventCode}:{item:/success}"
    algorithm: hmac-sha256

events:
  each: { list: /notificationItems, item: /NotificationRequestItem }
  # Adyen names no event: reference, code and outcome together do (an AUTHORISATION may come false, then true).
  id: "{item:/pspReference}:{item:/eventCode}:{item:/success}"
  type: item:/eventCode
  order: item:/merchantReference
  transaction: item:/pspReference
  status: item:/success
  biz-type:
    - { when: { "item:/eventCode": ["REFUND*", "VOID_PENDING_REFUND", "CANCEL_OR_REFUND"] }, value: text:refund }
    - { when: { "item:/eventCode": ["CHARGEBACK*", "NOTIFICATION_OF_CHARGEBACK", "REQUEST_FOR_INFORMATION", "DISPUTE*", "SECOND_CHARGEBACK", "PREARBITRATION*"] }, value: text:dispute }
    - { when: { "item:/eventCode": ["PAYOUT*", "PAIDOUT*"] }, value: text:payout }
    - { when: { "item:/eventCode": "REPORT_AVAILABLE" }, value: text:report }
  # docs.adyen.com/development-resources/currency-codes names the currencies that differ from ISO 4217.
  amount:
    value: item:/amount/value
    currency: item:/amount/currency
    unit: minor
    decimals: { CLP: 2, CVE: 0, IDR: 0, ISK: 2 }
  time: { value: "item:/eventDate", unit: iso }
  # A second delivery may differ in reason and eventDate; both stay out.
  digest: ["item:/originalReference", "item:/merchantAccountCode"]
  customer:
    - item:/additionalData/shopperReference
    - item:/additionalData/recurring.shopperReference
    - item:/additionalData/tokenization.shopperReference
    - item:/additionalData/shopperEmail
  effects:
    - { when: { "event:type": "AUTHORISATION", "event:status": "true", "key:capture": "automatic", "event:amount": "!0" }, kind: paid, reference: "event:transaction" }
    - { when: { "event:type": "AUTHORISATION", "event:status": "true", "key:capture": "mixed", "item:/operations/0": "REFUND", "item:/operations/1": "" }, kind: paid, reference: "event:transaction" }
    - { when: { "event:type": "AUTHORISATION", "event:status": "true" }, kind: authorised, reference: "event:transaction" }
    - { when: { "key:book-recaptures": "true", "event:type": "CAPTURE", "event:status": "true", "item:/reason": ["Transaction Recaptured", "Transaction Auto-recaptured"] }, kind: captured, reference: "{event:transaction}:recaptured", reverses: "text:payment-reversed:*" }
    - { when: { "event:type": "CAPTURE", "event:status": "true", "key:capture": "!automatic" }, kind: captured, reference: "event:transaction" }
    # Accounts that capture automatically may still capture some payment methods by hand.
    - { when: { "event:type": "CAPTURE", "event:status": "true" }, kind: captured, reference: "event:transaction", basis: corrects-payment }
    - { when: { "event:type": [CANCELLATION, TECHNICAL_CANCEL, EXPIRE], "event:status": "true", "key:capture": "automatic" }, kind: payment-reversed, reference: "event:payment", reverses: "paid:{event:payment}", basis: corrects-payment }
    - { when: { "event:type": "CAPTURE_FAILED", "event:status": "true", "key:capture": "!automatic" }, kind: payment-reversed, reference: "event:transaction", reverses: "captured:{event:transaction}" }
    - { when: { "event:type": CAPTURE_FAILED, "event:status": "true", "key:capture": "automatic" }, kind: payment-reversed, reference: "event:payment", reverses: "paid:{event:payment}" }
    - { when: { "event:type": ["REFUND", "REFUND_WITH_DATA"], "event:status": "true" }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:type": "CANCEL_OR_REFUND", "event:status": "true", "item:/additionalData/modification.action": "refund" }, kind: refunded, reference: "event:transaction" }
    - { when: { "event:type": "CANCEL_OR_REFUND", "event:status": "true", "key:capture": "automatic" }, kind: payment-reversed, reference: "event:payment", reverses: "paid:{event:payment}" }
    - { when: { "event:type": ["REFUND_FAILED", "REFUNDED_REVERSED"], "event:status": "true" }, kind: refund-reversed, reference: "event:transaction", reverses: "refunded:{event:transaction}" }
    # With the setting that the page names, all events of one dispute share its pspReference.
    - { when: { "event:type": "CHARGEBACK", "event:status": "true" }, kind: charged-back, reference: "event:transaction" }
    - { when: { "event:type": "CHARGEBACK_REVERSED", "event:status": "true" }, kind: chargeback-reversed, reference: "event:transaction" }
    - { when: { "event:type": "SECOND_CHARGEBACK", "event:status": "true" }, kind: charged-back, reference: "{event:transaction}:second" }
  merchant: item:/merchantAccountCode
  test: [{ "json:/live": "false" }]
  payment: { when: { "event:type": "!REPORT_AVAILABLE" }, value: ["item:/originalReference", "item:/pspReference"] }
  overrides:
    id:
      - { when: { "key:book-recaptures": "true", "event:type": "CAPTURE", "event:status": "true", "item:/reason": ["Transaction Recaptured", "Transaction Auto-recaptured"] }, value: "{event:id}:recaptured" }
      # Report file names repeat across merchant accounts.
      - { when: { "event:type": REPORT_AVAILABLE, "item:/pspReference": "*.*" }, value: "{event:id}:{item:/merchantAccountCode}" }
  announces:
    # A capture that fails after it was reported has taken the money back.
    - { when: { "event:type": CAPTURE_FAILED, "event:status": "true" }, money: out }
    # Adyen may repeat an event with another result, and the order of the two cannot be trusted.
    - { when: { "event:type": [CAPTURE, REFUND, REFUND_WITH_DATA, CANCEL_OR_REFUND], "event:status": "false" }, money: nothing, reference: "event:transaction" }
  no-movement:
    - { "event:status": ["false"] }
    - { "event:type": [NOTIFICATION_OF_CHARGEBACK, REQUEST_FOR_INFORMATION, DISPUTE_DEFENSE_PERIOD_ENDED, SCHEME_ARBITRATION, SCHEME_ARBITRATION_WON, SCHEME_ARBITRATION_LOST] }
    - { "event:type": [PREARBITRATION_OPEN, PREARBITRATION_ACCEPTED, PREARBITRATION_DECLINED, PREARBITRATION_ISSUER_WITHDRAWN, PREARBITRATION_WON, PREARBITRATION_LOST] }
    - { "event:type": CANCEL_OR_REFUND, "item:/additionalData/modification.action": cancel }
    - { "event:type": [AUTHORISATION_ADJUSTMENT, CANCELLATION, TECHNICAL_CANCEL, EXPIRE, OFFER_CLOSED, ORDER_OPENED, ORDER_CLOSED, PENDING, HANDLED_EXTERNALLY, POSTPONED_REFUND, "MANUAL_REVIEW_*", NOTIFICATION_OF_FRAUD, INFORMATION_SUPPLIED, ISSUER_COMMENTS, ISSUER_RESPONSE_TIMEFRAME_EXPIRED, RECURRING_CONTRACT, "AUTORESCUE*", CANCEL_AUTORESCUE, ACH_NOTIFICATION_OF_CHANGE, DIRECT_DEBIT_NOTICE_OF_CHANGE_NOTIFICATION, DONATION] }

answers:
  # The classic contract is this literal; newer set-ups take any 2xx.
  success:
    status: 200
    content-type: text/plain
    body: "[accepted]"
    accepts: {}

samples:
  - mode: item
    defaults: { type: AUTHORISATION, currency: EUR }
    headers: { Content-Type: application/json }
    body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"${signature}"},"amount":{"currency":"${currency}","value":${amount}},"eventCode":"${type}","eventDate":"${iso}","merchantAccountCode":"ShopECOM","merchantReference":"${order}","paymentMethod":"visa","pspReference":"${transaction}","success":"true"}}]}'

page:
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "AUTHORISATION, CAPTURE, CAPTURE_FAILED, CANCELLATION, TECHNICAL_CANCEL, EXPIRE, CANCEL_OR_REFUND, REFUND, REFUND_WITH_DATA, REFUND_FAILED, REFUNDED_REVERSED, CHARGEBACK, CHARGEBACK_REVERSED, SECOND_CHARGEBACK, REPORT_AVAILABLE"
  booking-en: "With automatic capture Adyen normally sends no `CAPTURE`, so `capture: automatic` books the authorisation. A method that is captured by hand on such an account is booked in full when authorised, then corrected by `CAPTURE`, `CANCELLATION` or `EXPIRE`. Do not change the setting while authorisations await capture. `modification.action` is not signed. Adyen retries a capture that failed for a technical reason. `book-recaptures: true` books one retry per capture, up to the amount that `CAPTURE_FAILED` reversed. Set it only if your receiver books reversals, and restrict `allow-from`, because `reason` is not signed."
  booking-zh: "自动请款时 Adyen 通常不发送 `CAPTURE`，因此 `capture: automatic` 按授权入账。尚有授权等待请款时不要更改此设置。`modification.action` 不在签名范围内。Adyen 会重试因技术原因失败的请款。设置 `book-recaptures: true` 后每笔请款可入账一次重试，金额不超过 `CAPTURE_FAILED` 冲正的部分。仅当接收方处理冲正时才设置；`reason` 未签名，请同时限定 `allow-from`。在自动请款的账户上手动请款的支付方式，授权时先全额入账，再由 `CAPTURE`、`CANCELLATION` 或 `EXPIRE` 更正。"
  key-book-recaptures-zh: "true 表示为失败请款的重试入账，它与重发仅靠未签名的 reason 区分；默认 false"
  key-secrets-zh: "webhook 的 HMAC 密钥，64 位十六进制；新密钥生效期间请保留旧密钥"
  retries-for: 30d
  dashboard-en: Customer Area › Developers › Webhooks › Standard webhook, JSON; generate the HMAC key there. Under Additional settings, turn on "Include the originalReference for CHARGEBACK_REVERSED events", or two won disputes of one payment count as one.
  dashboard-zh: 在 Customer Area › Developers › Webhooks 中添加 Standard webhook（JSON），并在其中生成 HMAC 密钥。请在 Additional settings 中开启“Include the originalReference for CHARGEBACK_REVERSED events”，否则同一笔支付的两次胜诉只算一次。
  retries-en: three times at once, then after 2, 5, 10, 15, 30 minutes, 1, 2, 4, 8 hours and every 8 hours, for 30 days; the earliest event first, the next only after it succeeded
  retries-zh: 先立即重试三次，之后间隔 2、5、10、15、30 分钟，1、2、4、8 小时，再每 8 小时一次，最长 30 天；最早的事件优先，成功后才发送下一个
  proven-en: tested against adyen-java-api-library
  proven-zh: 与 adyen-java-api-library 对照验证
sources:
  - "signature: Adyen/adyen-java-api-library HMACValidator.java and its tests"
  - "answer, retries: docs.adyen.com/development-resources/webhooks"
  - "re-captures: docs.adyen.com/online-payments/capture/failure-reasons"
  - "amounts: docs.adyen.com/development-resources/currency-codes"
  - "customer: Adyen/adyen-openapi Webhooks-v1"
