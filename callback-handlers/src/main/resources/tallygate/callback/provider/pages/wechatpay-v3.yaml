page:
  other-types: "TRANSACTION.SUCCESS, REFUND.SUCCESS, REFUND.ABNORMAL, REFUND.CLOSED, PAYSCORE.USER_PAID"
  title-zh: "微信支付 API v3"
  support: lifecycle
  refunds: booked
  refund-notice: on-request
  chargebacks: not-sent
  order: "out_trade_no, out_order_no"
  booking-en: "`trade_state: SUCCESS` and `PAYSCORE.USER_PAID` are `paid`; `REFUND.SUCCESS` is `refunded`. This includes partner and cross-border payments. A combined payment gives one event per sub-order. Profit sharing and transfers are delivered without an `effect`, and open no discrepancy. A transfer's order number is its `out_bill_no`, and a batch's its `out_batch_no`. A refund made in the merchant console is notified in v2's format, which takes `api-v2-key`; otherwise the bill brings it.\n\nBehind `format: original`, only an SDK that rejects old timestamps needs `signing-key`: wechatpay-go, and wechatpay-php if your script checks the time as its sample does. wechatpay-java and WxJava do not."
  booking-zh: "`trade_state: SUCCESS` 与 `PAYSCORE.USER_PAID` 记为 `paid`，`REFUND.SUCCESS` 记为 `refunded`，含服务商与跨境支付。合单支付的每个子单各为一个事件。分账与转账的通知会投递，但不带 `effect`，也不产生差异记录。转账的订单号为 `out_bill_no`，批量转账为 `out_batch_no`。在商户平台手工发起的退款以 v2 格式通知，需要 `api-v2-key`；否则由账单补回。\n\n使用 `format: original` 时，只有会拒绝旧时间戳的 SDK 才需要 `signing-key`：wechatpay-go，以及按官方示例校验时间的 wechatpay-php 脚本。wechatpay-java 和 WxJava 不需要。"
  statements-en: "The `ALL` bill completes a day, and so do the `SUCCESS` and `REFUND` bills together. The `REFUND` bill is dated by 退款申请时间."
  statements-zh: "`ALL` 账单可使一天完整，`SUCCESS` 与 `REFUND` 账单合在一起也可以。`REFUND` 账单按退款申请时间确定日期。"
  dashboard-en: "WeChat Pay merchant platform › Account › API security: set the APIv3 key, and take the WeChat Pay public key with its id (or the platform certificates). Pass the URL as notify_url with each order: https, public, without query parameters. Without an APIv3 key set there WeChat sends nothing."
  dashboard-zh: "在微信支付商户平台 › 账户中心 › API 安全设置 APIv3 密钥，并取得微信支付公钥及其 ID（或平台证书）。回调地址由每次下单的 notify_url 给出：https、公网可达、不带查询参数。未设置 APIv3 密钥时微信不会发送通知。"
  checked-en: "RSA (PKCS#1 v1.5) with SHA-256 over timestamp, nonce and the raw body, a line each, by the key that `Wechatpay-Serial` names: a platform certificate's serial or a public key's id, both at once while WeChat changes over. The time must be less than 300 s off. Then the resource is decrypted with AES-256-GCM and the APIv3 key. Any other `Wechatpay-Signature-Type` is rejected. `merchant-id` and `app-id` are compared with the decrypted content."
  checked-zh: "对时间戳、随机串与原始报文体（各占一行）验 SHA256-RSA 签名，密钥按 `Wechatpay-Serial` 选取：平台证书序列号或微信支付公钥 ID，切换期间二者可并存。时间偏差须小于 300 秒。随后用 APIv3 密钥以 AES-256-GCM 解密。其他 `Wechatpay-Signature-Type` 一律拒绝。`merchant-id`、`app-id` 与解密内容比对。"
  events-en: "the event id is the notification's `id`; the amount is `amount.total` in fen (what the buyer really paid is `payer_total`); refunds name no currency and count as CNY; a payment takes effect once per `transaction_id`, a refund once per `refund_id`"
  events-zh: "事件标识为通知的 `id`；金额为 `amount.total`（分，实付为 `payer_total`）；退款通知不含币种，按人民币计；支付按 `transaction_id`、退款按 `refund_id` 只执行一次"
  answered-en: "stored: 200 `{\"code\":\"SUCCESS\",\"message\":\"成功\"}`; rejected: 401 and temporarily unavailable: 503, both with `FAIL`; a probe (`WECHATPAY/SIGNTEST/`) is answered 401 and not stored"
  answered-zh: "已存储：200 `{\"code\":\"SUCCESS\",\"message\":\"成功\"}`；拒绝：401，暂未存储：503，内容均为 `FAIL`；签名探测（`WECHATPAY/SIGNTEST/`）应答 401，不留记录"
  retries-en: "after 15 s, 15 s, 30 s, 3, 10, 20, 30, 30, 30, 60 minutes, 3, 3, 3, 6, 6 hours, at most 15 times; the response must arrive within 5 s"
  retries-zh: "15 秒、15 秒、30 秒、3、10、20、30、30、30、60 分钟、3、3、3、6、6 小时后，最多 15 次；须在 5 秒内应答"
  proven-en: "tested against the official wechatpay-java, in both directions (RSA with certificates and with public keys, AES-GCM)"
  proven-zh: "与官方 wechatpay-java 双向对照（证书与公钥两种 RSA、AES-GCM）"
  retries-for: 25h
  key-api-v2-key-zh: "APIv2 密钥：在商户平台发起的退款以 v2 的 XML 通知"
  key-api-v3-key-zh: "商户在平台设置的 32 位 APIv3 密钥，用于解密"
  key-public-keys-zh: "微信支付公钥，按公钥 ID（PUB_KEY_ID_…）"
  key-certificates-zh: "微信支付平台证书，按序列号（不是商户自己的 API 证书）"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
sources:
  - "signature, window, decryption: wechatpay-apiv3/wechatpay-java core notification, wechatpay-go core/notify; retries, probe: wechatpay-apiv3/wechatpay-skills 回调通知处理"
  - "customer: wechatpay-apiv3/wechatpay-java TransactionPayer; go-pay/gopay wechat/v3/notify.go"
