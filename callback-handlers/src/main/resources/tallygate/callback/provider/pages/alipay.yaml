page:
  other-types: "trade_status_sync"
  title-zh: "支付宝"
  support: lifecycle
  refunds: booked
  refund-notice: optional
  chargebacks: not-sent
  order: "out_trade_no"
  booking-en: "`TRADE_SUCCESS` and `TRADE_FINISHED` are `paid`. A notification with `refund_fee` is `refunded`; that field is a running total, and only its increase is booked. A freeze is `authorised`. In the sandbox, set `environment: test`: its certificates do not chain to `alipayRootCert.crt`. A combined payment (`notify_type=merge_pay`) is reported, and its orders are not booked. The total of a trade from before the account's opening may include older refunds, so the gateway asks for the refund's own amount. Without API keys, it opens `amount-unknown`."
  booking-zh: "`TRADE_SUCCESS` 与 `TRADE_FINISHED` 记为 `paid`。带 `refund_fee` 的通知记为 `refunded`；该字段是累计值，只按增量入账。资金冻结记为 `authorised`。沙箱证书不由 `alipayRootCert.crt` 签发，请设置 `environment: test`。合并支付（`notify_type=merge_pay`）只报告差异，其中的订单不入账。账户启用之前的交易，其退款累计值可能包含更早的退款，因此网关会查询该笔退款本身的金额；没有 API 密钥时开出 `amount-unknown`。"
  statements-en: "Alipay notifies only the total of a trade's refunds. If two refunds happen in one second and Alipay notifies only one, the other is taken as part of that total, and `amount-over` reports the difference. Alipay has no bill for a day without sales. If none can be fetched after two days, and the ledger has no money on that day, it counts as empty. Tallygate keeps asking for a week, and reconciles the day again if a bill comes."
  statements-zh: "支付宝只通知一笔交易的累计退款额。如果两笔退款发生在同一秒而支付宝只通知了一笔，另一笔会被视为已含在累计额中，差额由 `amount-over` 报告。没有交易的日期，支付宝不提供账单。如果两天后仍下载不到账单，且账本在当天没有资金变动，该日按空账单处理。Tallygate 会继续请求一周，账单出现后重新对账。"
  dashboard-en: "Alipay open platform › the application › interface signing: take Alipay's public key (not the application's own), or the two certificate files in certificate mode. Pass the URL as notify_url with each order; parameters in its query are not signed. If you set api-url, leave out /gateway.do, which is appended."
  dashboard-zh: "支付宝开放平台 › 应用 › 接口加签方式：取支付宝公钥（不是应用公钥）；证书模式则取支付宝公钥证书与根证书。回调地址由每次下单的 notify_url 给出；其查询参数不参与签名。如果设置 api-url，请不要带 /gateway.do，它会自动追加。"
  checked-en: "RSA2 (SHA256withRSA) over all fields but `sign` and `sign_type`, decoded in the signed `charset` (UTF-8 or GBK), sorted; empty ones left out. RSA with SHA-1 is rejected whatever `sign_type` says. In certificate mode the certificate must chain to Alipay's root. The timestamp is not checked. `app-id` and `merchant-id` (seller_id) are compared."
  checked-zh: "对除 `sign`、`sign_type` 外的全部字段按已签名的 `charset`（UTF-8 或 GBK）解码、排序、略去空值后验 RSA2（SHA256withRSA）。不论 `sign_type` 写什么，SHA-1 的 RSA 一律拒绝。证书模式下证书须链接至支付宝根证书。不判断时间。比对 `app-id` 与 `merchant-id`（seller_id）。"
  events-en: "the event id is `notify_id`; `total_amount` in yuan; TRADE_SUCCESS and TRADE_FINISHED count as paid once per `trade_no`; a partial refund comes as TRADE_SUCCESS with `refund_fee`"
  events-zh: "事件标识为 `notify_id`；`total_amount` 单位元；TRADE_SUCCESS 与 TRADE_FINISHED 按 `trade_no` 只记一次支付；部分退款以带 `refund_fee` 的 TRADE_SUCCESS 到达，单独识别"
  answered-en: "stored: 200 `success`, nothing else; rejected: 401 and temporarily unavailable: 503, with `failure`"
  answered-zh: "已存储：200 `success`，别无他物；拒绝：401，暂未存储：503，内容为 `failure`"
  retries-en: "after 4, 10, 10 minutes, 1, 2, 6, 15 hours: eight notifications within 25 hours"
  retries-zh: "4、10、10 分钟、1、2、6、15 小时后：25 小时内共八次"
  proven-en: "tested against the official alipay-sdk-java, in both directions"
  proven-zh: "与官方 alipay-sdk-java 双向对照"
  retries-for: 26h
  key-public-key-zh: "支付宝公钥，不是应用自己的公钥"
  key-certificate-zh: "支付宝公钥证书（alipayCertPublicKey_RSA2.crt）"
  key-root-certificate-zh: "支付宝根证书（alipayRootCert.crt），用于校验前者"
  key-sign-content-version-zh: "V1：sign_type 不参与签名（常用）；V2：参与（应用网关类消息）"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
  reconciliation-only-en: "Alipay sends no notification for the full refund of a web or QR code payment, so only reconciliation finds it."
  reconciliation-only-zh: "网页支付或扫码支付全额退款时，支付宝不发送通知，只有对账才能发现。"
sources:
  - "signature: alipay-sdk-java AlipaySignature; charset: yansongda/pay issues 14, 58; retries: docs.open.alipay.com/270/105902"
  - "customer: go-pay/gopay alipay; the notification types of public integrations"
