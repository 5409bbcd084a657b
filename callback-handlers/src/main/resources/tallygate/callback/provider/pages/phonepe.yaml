page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  subscribe: "checkout.order.completed, pg.refund.completed"
  order: "merchantOrderId, originalMerchantOrderId, merchantTransactionId"
  booking-en: "Completed orders are `paid` and completed refunds `refunded`. The older, signed callbacks need no opt-in: `PAYMENT_SUCCESS` with a `paymentInstrument` is `paid`. One without is a refund, and is reported because it does not name its payment."
  booking-zh: "已完成的订单记为 `paid`，已完成的退款记为 `refunded`。旧版签名回调无需显式开启：带 `paymentInstrument` 的 `PAYMENT_SUCCESS` 记为 `paid`；不带的是退款，因未指明原支付，只会产生差异。"
  dashboard-en: "PhonePe business dashboard › Developer settings › Webhook: address, user name (5 to 20 characters) and password (8 to 20)."
  dashboard-zh: "PhonePe 商户后台 › Developer settings › Webhook：地址、用户名（5 至 20 位）与密码（8 至 20 位）。"
  checked-en: "today's webhooks: `Authorization` must be the SHA-256 of user name and password, which does not cover the body, so keep the URL secret and confirm. Older callbacks: SHA-256 over the response and the salt key that X-VERIFY names."
  checked-zh: "现行 webhook：`Authorization` 须为用户名与密码的 SHA-256，它不涵盖报文体，因此请保密地址并另行确认。旧式回调：对 response 与 X-VERIFY 所指盐密钥验 SHA-256。"
  events-en: "the event id is built from order or refund with event and state; amounts in paise; `payload.state` counts, not the event's name"
  events-zh: "没有事件编号：订单或退款加事件与状态；金额单位派士；以 `payload.state` 为准，而非事件名称"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "not documented; the response must arrive within 3 to 5 s"
  retries-zh: "未查到公开说明；须在 3 至 5 秒内应答"
  proven-en: "expected signatures of the official phonepe-pg-sdk-java; older callbacks not tested against an SDK; not part of the test suite"
  proven-zh: "官方 phonepe-pg-sdk-java 的已知结果；旧式回调仅按公式；本构建的测试未运行"
  retries-for: 0h
  key-username-zh: "为 webhook 设置的用户名"
  key-password-zh: "为 webhook 设置的密码"
  key-salt-keys-zh: "旧式回调的盐密钥，按编号"
sources:
  - "header: PhonePe/phonepe-pg-sdk-java CommonUtils, CallbackTest; fields: developer.phonepe.com handling-webhooks"
