page:
  title-zh: "绿界科技 ECPay"
  support: lifecycle
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  order: "MerchantTradeNo"
  booking-en: "`RtnCode` 1 is `paid`, also for each recurring payment (set `PeriodReturnURL` too). Simulated payments are acknowledged and not stored."
  booking-zh: "`RtnCode` 1 记为 `paid`，定期定额的每一期也是如此（请同时设置 `PeriodReturnURL`）。模拟付款只应答，不存储。"
  dashboard-en: "ECPay merchant back end › system settings: HashKey and HashIV. Pass the URL as ReturnURL with each order; ports 80 and 443 only."
  dashboard-zh: "綠界商家后台 › 系統介接設定：HashKey 与 HashIV。回调地址由每次下单的 ReturnURL 给出；仅限 80、443 端口。"
  checked-en: "forms: CheckMacValue, SHA-256 (or MD5 for logistics) over all fields, sorted, in .NET's URL encoding, between HashKey and HashIV; empty values are included. JSON (ECPG): Data must decrypt with AES-128-CBC; there is no MAC."
  checked-zh: "表单：CheckMacValue，即全部字段排序、按 .NET 规则 URL 编码后置于 HashKey 与 HashIV 之间的 SHA-256（物流为 MD5）；空值参与。JSON（ECPG）：Data 须能以 AES-128-CBC 解开，没有 MAC。"
  events-en: "the event id is `TradeNo` with its code; whole TWD; `RtnCode` 1 is paid, other codes are numbers issued"
  events-zh: "事件标识为 `TradeNo` 加代码；新台币整数；`RtnCode` 1 为已付款，其余为取号等"
  answered-en: "stored: 200 `1|OK`, nothing else; rejected: 401 and temporarily unavailable: 503, with `0|FAIL`"
  answered-zh: "已存储：200 `1|OK`，别无他物；拒绝：401，暂未存储：503，内容为 `0|FAIL`"
  retries-en: "every 5 to 15 minutes, at most four times a day, for some days; ECPG about every 2 hours; the response must arrive within 10 s"
  retries-zh: "每 5 至 15 分钟，每日最多四次，持续数日；ECPG 约每 2 小时；须在 10 秒内应答"
  proven-en: "seven published samples with their expected signatures; ECPG not tested against an SDK; not part of the test suite"
  proven-zh: "七个官方示例及其已知结果；ECPG 仅按公式；本构建的测试未运行"
  retries-for: 168h
  key-hash-key-zh: "商户的 HashKey"
  key-hash-iv-zh: "商户的 HashIV"
  key-hash-zh: "SHA256（付款，常用）或 MD5（国内物流）"
sources:
  - "CheckMacValue, AES, retries: ECPay/ECPay-API-Skill guides 13, 14, 21"
