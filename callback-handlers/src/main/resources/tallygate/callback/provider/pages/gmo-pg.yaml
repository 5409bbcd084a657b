page:
  support: payment-only
  needs-api: yes
  refunds: booked
  chargebacks: not-sent
  order: "OrderID"
  booking-en: "`CAPTURE`, `SALES` and `PAYSUCCESS` are `paid`; `VOID`, `RETURN` and `RETURNX` of a paid trade are `refunded`. The amount is `Amount` plus `Tax`. `CANCEL` reverses a paid trade. A raised amount books the increase, and a lowered one is reported."
  booking-zh: "`CAPTURE`、`SALES`、`PAYSUCCESS` 记为 `paid`；已支付交易的 `VOID`、`RETURN`、`RETURNX` 记为 `refunded`。金额为 `Amount` 加 `Tax`。`CANCEL` 冲销已支付的交易。金额调高时记入增加的部分，调低时产生差异。"
  dashboard-en: "GMO Payment Gateway shop administration › result notification programme: the URL. List GMO's addresses under allow-from."
  dashboard-zh: "GMO Payment Gateway 商店管理画面 › 結果通知プログラム：填写地址。请在 allow-from 中列出 GMO 的地址。"
  checked-en: "nothing is signed: the trade is queried before anything is delivered."
  checked-zh: "没有签名：通知仅为提示，处理前先查询交易。"
  events-en: "the event id is the access id with the status; JPN is read as JPY; Shift_JIS is understood"
  events-zh: "订单、AccessID 与状态；JPN 按 JPY 读取；支持 Shift_JIS"
  answered-en: "stored for confirmation: 200 `0`; temporarily unavailable: 503 `1`"
  answered-zh: "作为提示存储：200 `0`；暂未存储：503 `1`"
  retries-en: "about every 60 minutes, five times; the response must arrive within 15 s"
  retries-zh: "约每 60 分钟一次，共五次；须在 15 秒内应答"
  proven-en: "implemented from public descriptions; the body is not signed"
  proven-zh: "仅按公式；没有签名"
  retries-for: 6h
sources:
  - "public integrations that quote the manual"
