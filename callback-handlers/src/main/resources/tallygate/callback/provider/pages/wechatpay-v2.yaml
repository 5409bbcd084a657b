page:
  title-zh: "微信支付 v2（XML）"
  support: lifecycle
  refunds: booked
  refund-notice: on-request
  chargebacks: not-sent
  order: "out_trade_no"
  booking-en: "A successful payment is `paid` if `trade_state` is `SUCCESS` or absent. `refund_status: SUCCESS` is `refunded`. A combined payment gives one event per sub-order. Contracts are not booked."
  booking-zh: "支付成功且 `trade_state` 为 `SUCCESS` 或不存在时记为 `paid`；`refund_status: SUCCESS` 记为 `refunded`。合单支付的每个子单各为一个事件。签约通知不入账。"
  dashboard-en: "WeChat Pay merchant platform › API security › APIv2 key. Pass the URL as notify_url with each order and refund."
  dashboard-zh: "微信支付商户平台 › API 安全 › APIv2 密钥。回调地址由每次下单、退款的 notify_url 给出。"
  checked-en: "MD5 or HMAC-SHA256, chosen by `sign-type` or else by the signature's length, over all elements that are not empty, unknown ones too, sorted, with the API key at the end. Refund notifications carry no signature: their `req_info` must decrypt with AES-256-ECB under the MD5 of the key. A DOCTYPE is rejected. No time is signed."
  checked-zh: "按 `sign-type`（未设置时按签名长度）验 MD5 或 HMAC-SHA256：所有非空元素（含未知元素）排序后末尾接 API 密钥。退款通知没有签名：`req_info` 必须能以密钥 MD5 作 AES-256-ECB 解开。含 DOCTYPE 的报文拒绝。不含签名时间。"
  events-en: "the event id is built from `transaction_id`, for refunds `refund_id` with its status; amounts in fen, no `fee_type` means CNY; paid only when `return_code` and `result_code` are both SUCCESS"
  events-zh: "没有事件编号：以 `transaction_id` 为标识，退款以 `refund_id` 加状态为标识；金额单位分，缺少 `fee_type` 视为人民币；`return_code` 与 `result_code` 均为 SUCCESS 才算支付成功"
  answered-en: "stored: 200 with `return_code` SUCCESS in XML; rejected: 401 and temporarily unavailable: 503, with FAIL"
  answered-zh: "已存储：200，XML 中 `return_code` 为 SUCCESS；拒绝：401，暂未存储：503，内容为 FAIL"
  retries-en: "after 15 s, 15 s, 30 s, 3, 10, 20, 30, 30, 30, 60 minutes, 3, 3, 3, 6, 6 hours, at most 15 times; the response must arrive within 5 s"
  retries-zh: "15 秒、15 秒、30 秒、3、10、20、30、30、30、60 分钟、3、3、3、6、6 小时后，最多 15 次；须在 5 秒内应答"
  proven-en: "both examples of the documentation; the rest not tested against an SDK, as WxJava does it"
  proven-zh: "文档的两个示例；其余仅按公式（与 WxJava 一致）"
  retries-for: 25h
  key-secrets-zh: "商户的 API 密钥（32 位），全部同时有效"
  key-sign-type-zh: "MD5 或 HMAC-SHA256，设置后只接受该类型；默认两种都接受"
sources:
  - "signature, refund: binarywang/WxJava SignUtils, WxPayRefundNotifyResult"
  - "customer: go-pay/gopay wechat"
