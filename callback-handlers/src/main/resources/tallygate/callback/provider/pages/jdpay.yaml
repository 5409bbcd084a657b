page:
  title-zh: "京东支付"
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  booking-en: "A payment with status 2 is `paid`. A refund (`tradeType` 1) with status 1 is `refunded`; 2 means that it failed. The refund status codes have not been checked against JD's documentation."
  booking-zh: "状态为 2 的支付记为 `paid`。退款（`tradeType` 为 1）状态为 1 时记为 `refunded`，2 表示失败。退款状态码未与京东文档核对。"
  order: "oTradeNum, tradeNum"
  dashboard-en: "JD Pay merchant platform: the DES key and JD's RSA public key. Pass the URL as notifyUrl with each order."
  dashboard-zh: "京东支付商户后台：DES 密钥与京东 RSA 公钥。回调地址由每次下单的 notifyUrl 给出。"
  checked-en: "`encrypt` must decrypt with 3DES; inside, the RSA signature (bare PKCS#1 padding over the hexadecimal SHA-256 of the XML without `sign`) must match. The outer, unsigned fields are ignored. A DOCTYPE is rejected."
  checked-zh: "`encrypt` 须能以 3DES 解开；其中 RSA 签名（对去除 `sign` 后 XML 的 SHA-256 十六进制文本作裸 PKCS#1 填充）须相符。外层未签名字段不采信。含 DOCTYPE 拒绝。"
  events-en: "the event id is `tradeNum` with type and status; amounts in fen"
  events-zh: "事件标识为 `tradeNum` 加类型与状态；金额单位分"
  answered-en: "stored: 200 `success`; rejected: 401 and temporarily unavailable: 503, with `fail`"
  answered-zh: "已存储：200 `success`；拒绝：401，暂未存储：503，内容为 `fail`"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "not tested against an SDK; implemented as IJPay does it"
  proven-zh: "仅按公式（与 IJPay 一致）"
  retries-for: 0h
  key-des-key-zh: "商户 DES 密钥（24 字节的 base64）"
  key-public-key-zh: "京东支付 RSA 公钥"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
sources:
  - "signature, cipher: Javen205/IJPay JdPayKit, VerifySignatureUtl"
  - "refund statuses: a public integration of JD's PHP kit"
