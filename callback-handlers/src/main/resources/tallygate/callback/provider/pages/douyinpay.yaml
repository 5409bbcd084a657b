page:
  title-zh: "抖音支付"
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "out_trade_no"
  booking-en: "`TRANSACTION.SUCCESS` is `paid` and `REFUND.SUCCESS` is `refunded`."
  booking-zh: "`TRANSACTION.SUCCESS` 记为 `paid`，`REFUND.SUCCESS` 记为 `refunded`。"
  dashboard-en: "Douyin Pay merchant platform: the API key of 32 characters and the platform's public key with its serial. The address is given with each order."
  dashboard-zh: "抖音支付商户平台：32 位 API 密钥、平台公钥及其序列号。回调地址由每次下单给出。"
  checked-en: "RSA with SHA-256 over timestamp, nonce and the raw body by the key that `Douyinpay-Serial` names; then AES-256-GCM with the API key. The timestamp is checked only if `tolerance` is set."
  checked-zh: "对时间戳、随机串与原始报文体验 SHA256-RSA，密钥按 `Douyinpay-Serial` 选取；随后以 API 密钥作 AES-256-GCM 解密。仅在设置 `tolerance` 时校验时间戳。"
  events-en: "the event id is the notification's `id`; amounts in fen"
  events-zh: "事件标识为通知的 `id`；金额单位分"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503, with a code and a message"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503，含代码与说明"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "not tested against an SDK; implemented as go-pay does it"
  proven-zh: "仅按公式（与 go-pay 一致）"
  retries-for: 0h
  key-api-key-zh: "商户设置的 32 位密钥，用于解密"
  key-public-keys-zh: "平台公钥，按其序列号"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
sources:
  - "signature, content: go-pay/gopay douyin"
