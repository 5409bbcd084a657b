page:
  title-zh: "蓝新金流 NewebPay"
  support: payment-only
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  order: "MerchantOrderNo"
  booking-en: "`SUCCESS` with a `PayTime` is `paid`. An issued account number or payment code has no effect."
  booking-zh: "带 `PayTime` 的 `SUCCESS` 记为 `paid`。取号通知没有效果。"
  dashboard-en: "NewebPay (藍新) back end: HashKey and HashIV of the shop. Pass the URL as NotifyURL with each order."
  dashboard-zh: "藍新金流后台：商店的 HashKey 与 HashIV。回调地址由每次下单的 NotifyURL 给出。"
  checked-en: "TradeSha: SHA-256 over the received TradeInfo between HashKey and HashIV; then AES-256-CBC. Outer fields are not signed and are ignored."
  checked-zh: "TradeSha：收到的 TradeInfo 置于 HashKey 与 HashIV 之间的 SHA-256；随后 AES-256-CBC 解密。外层字段未签名，不采信。"
  events-en: "the event id is `TradeNo` with its status; whole TWD"
  events-zh: "事件标识为 `TradeNo` 加状态；新台币整数"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "the manual's sample with its expected signature; not part of the test suite"
  proven-zh: "手册示例及其已知结果；本构建的测试未运行"
  retries-for: 0h
  key-hash-key-zh: "商店的 HashKey（32 位）"
  key-hash-iv-zh: "商店的 HashIV（16 位）"
sources:
  - "signature, cipher: ycs77/laravel-newebpay, CarlLee1983/newebpay-node"
