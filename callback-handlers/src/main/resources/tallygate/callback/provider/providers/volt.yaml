name: volt
title: Volt
keys:
  secrets:
    kind: secrets
    required: true
    meaning: the notification secret
  currency:
    kind: plain
    meaning: "the account's currency (ISO 4217), for events that name none"

verify:
  # hyperswitch volt.rs: HMAC-SHA256 over body, time and the version in User-Agent, with bars between.
  - mode: body
    headers: [User-Agent]
    signature: { from: "header:X-Volt-Signed", encoding: hex }
    time: { from: "header:X-Volt-Timed", unit: local, pattern: "yyyyMMdd'T'HHmmss'Z'", judged: when-configured }
    content: "{body}|{ts}|{header:User-Agent|last-slash}"
    algorithm: hmac-sha256

events:
  id: ["{json:/refund}:{json:/status}", "{json:/payment}:{json:/status}"]
  type: json:/status
  order: ["json:/reference", "json:/merchantInternalReference"]
  transaction: ["json:/refund", "json:/payment"]
  status: json:/status
  biz-type:
    - { when: { "json:/refund": "*" }, value: text:refund }
  amount: { value: "json:/amount", currency: "json:/currency", unit: minor }
  effects:
    - { when: { "json:/status": RECEIVED, "json:/refund": "" }, kind: paid, reference: "event:payment" }
  payment: ["json:/payment", "json:/paymentId"]
  overrides:
    # Connect notifications name the payment paymentId.
    transaction: ["event:transaction", "json:/paymentId"]
    amount:
      - { when: { "json:/currency": "" }, value: "json:/amount", currency: "key:currency", unit: minor }
  ping: [{ body: "{}" }]
  no-movement:
    # COMPLETED says only that the bank has accepted the order.
    - { "event:status": [PENDING, COMPLETED, FAILED, NOT_RECEIVED, "*_REDIRECT", "*_BY_USER", "*_BY_BANK", "*_BY_RISK", "*_AT_BANK", "AWAITING_*", "AUTHORISED_*", "PROVIDER_*", REFUND_REJECTED, REFUND_FAILED] }

samples:
  - defaults: { type: RECEIVED, currency: GBP }
    headers: { Content-Type: application/json, User-Agent: Volt/1.0, X-Volt-Timed: "${ts}", X-Volt-Signed: "${signature}" }
    body: '{"payment":"${transaction}","reference":"${order}","status":"${type}","amount":${amount},"currency":"${currency}","merchantInternalReference":"${event}"}'

page:
  support: payment-only
  refunds: reported
  chargebacks: not-sent
  booking-en: "Only Volt Connect accounts get `RECEIVED`. `COMPLETED` is not booked: it means that the bank accepted the instruction, which can still be cancelled. Do not set `tolerance`: the formats of `X-Volt-Timed` in Volt's documentation are not parsed, so requests would be rejected."
  booking-zh: "只有 Volt Connect 账户会收到 `RECEIVED`。`COMPLETED` 仅表示银行已受理指令，仍可能被撤销，因此不入账。不要设置 `tolerance`：网关不解析 Volt 文档中 `X-Volt-Timed` 的格式，请求会被拒绝。"
  key-secrets-zh: "通知密钥"
  dashboard-en: Fuzebox › Configuration › Applications › the notification URL and its secret. Proxies must leave User-Agent alone.
  dashboard-zh: 在 Fuzebox › Configuration › Applications 中填写通知 URL 与密钥。代理不得改写 User-Agent。
  retries-en: not documented
  retries-zh: 未找到文档
  proven-en: not tested against an SDK; implemented as public integrations use it
  proven-zh: 仅按公开集成使用的公式
sources:
  - "signature: juspay/hyperswitch volt.rs"
  - "payloads: docs.volt.io, payment notifications and payments received"
