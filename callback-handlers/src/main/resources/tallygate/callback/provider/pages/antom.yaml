page:
  title-zh: "Antom 安通（Alipay+、支付宝国际）"
  support: lifecycle
  refunds: booked
  chargebacks: booked
  booking-en: "A successful `PAYMENT_RESULT` is `paid`, and a failed capture reverses it. If it names a card (`paymentMethodType` or `paymentResultInfo.cardBrand`), it is only `authorised`, and the successful `CAPTURE_RESULT` is `paid`.\n\nWith `book-captures: true`, every result is `authorised` and each successful capture `captured`. Send payment methods without a capture step to another endpoint, and do not change the setting while authorisations await capture.\n\nA subscription period is `paid`, on its `subscriptionRequestId`. A successful refund is `refunded`. Its notification does not name the payment, so put `{\"order_id\":\"…\"}` in the refund's `metadata`. Otherwise `bizId` is your `refundRequestId`, and a discrepancy asks you to assign the order. A dispute is `charged-back` when you lose or accept it; one that Rapid Dispute Resolution settles is reported."
  booking-zh: "成功的 `PAYMENT_RESULT` 记为 `paid`，请款失败时冲正。若通知表明是银行卡（`paymentMethodType` 或 `paymentResultInfo.cardBrand`），则只记为 `authorised`，成功的 `CAPTURE_RESULT` 才记为 `paid`。\n\n设置 `book-captures: true` 时，支付结果均记为 `authorised`，每次成功请款记为 `captured`。无需请款的支付方式请使用另一个端点；尚有授权等待请款时不要更改此设置。\n\n订阅的每期扣款按 `subscriptionRequestId` 记为 `paid`。退款成功记为 `refunded`。退款通知不含原支付，请在退款的 `metadata` 中写入 `{\"order_id\":\"…\"}`；否则 `bizId` 是 `refundRequestId`，并产生一条差异记录，请你指定订单。拒付在败诉或被接受时记为 `charged-back`；经 RDR 解决的拒付只报告。"
  order: "paymentRequestId, metadata.order_id, refundRequestId"
  dashboard-en: "Antom dashboard › Developer: the client id and Antom's public key with its version. Pass the URL as paymentNotifyUrl, or set in the dashboard. Its path is signed: behind a proxy that rewrites it set public-url."
  dashboard-zh: "Antom 后台 › 开发者：client id、Antom 公钥及其版本。回调地址由 paymentNotifyUrl 给出或在后台设置。路径参与签名：若代理改写路径，请设置 public-url。"
  checked-en: "RSA with SHA-256 over method, path with query, `client-id`, `request-time` and the raw body, by the key that `keyVersion` names. Another client id is rejected."
  checked-zh: "对方法、带查询的路径、`client-id`、`request-time` 与原始报文体验 SHA256-RSA，密钥按 `keyVersion` 选取；其他 client id 拒绝。"
  events-en: "the event id is built from `paymentId` with `notifyType`, for refunds `refundId`; values in the smallest unit; PAYMENT_PENDING is not a payment despite status S"
  events-zh: "没有事件编号：`paymentId` 加 `notifyType`，退款用 `refundId`；金额为最小单位；PAYMENT_PENDING 虽带 S 也不算支付成功"
  answered-en: "stored: 200 with `resultStatus` S; rejected: 401 and temporarily unavailable: 503, with F"
  answered-zh: "已存储：200，`resultStatus` 为 S；拒绝：401，暂未存储：503，内容为 F"
  retries-en: "after 2, 10, 10 minutes, 1, 2, 6, 15 hours, eight times within 24 hours; the sandbox does not repeat"
  retries-zh: "2、10、10 分钟、1、2、6、15 小时后，24 小时内共八次；沙箱不重发"
  proven-en: "follows the algorithm of the official global-open-sdk-java; not part of the test suite"
  proven-zh: "官方 global-open-sdk-java 的公式；本构建的测试未运行该库"
  retries-for: 25h
  key-book-captures-zh: "手动请款时设为 true：按请款而非支付结果入账；默认 false"
  key-client-id-zh: "Antom 分配给商户的 client id"
  key-public-keys-zh: "Antom 公钥，按密钥版本（1、2、…）"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
sources:
  - "captures, refunds: docs.antom.com/ac/cashierpay/capture, docs.antom.com/ac/ams/notify_refund"
  - "signature: alipay/global-open-sdk-java WebhookTool, SignatureTool; answers, retries: docs.antom.com/ac/ref/notification"
  - "fields: alipay/global-open-sdk-java AlipayPayResultNotify, AlipayRefundNotify"
  - "customer: alipay/global-open-sdk-java AlipayPayResultNotify"
