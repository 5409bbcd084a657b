page:
  support: payment-only
  refunds: booked
  chargebacks: not-sent
  booking-en: "`TXN_SUCCESS` is `paid`, or `refunded` if it has a `refId`. The Success Refund webhook is `refunded` too; Accept Refund and ARN notifications are not booked."
  booking-zh: "`TXN_SUCCESS` 记为 `paid`，带 `refId` 时记为 `refunded`。Success Refund 通知也记为 `refunded`；Accept Refund 与 ARN 通知不入账。"
  order: "orderId, ORDERID"
  dashboard-en: "Paytm dashboard › Developer settings: the merchant key (16 characters); the URL under Webhook, or as CALLBACK_URL with each order."
  dashboard-zh: "Paytm 后台 › Developer settings：商户密钥（16 位）；地址在 Webhook 设置，或由每次下单的 CALLBACK_URL 给出。"
  checked-en: "AES-128-CBC under the merchant key decrypts a SHA-256 with its salt: over the exact bytes of `body`, or over all form values in the order of their names."
  checked-zh: "以商户密钥作 AES-128-CBC 解出带盐的 SHA-256：JSON 为 `body` 的原始字节，表单为按名称排序的全部值。"
  events-en: "the event id is the transaction or refund with its status; rupees as a decimal string"
  events-zh: "事件标识为交易或退款加状态；卢比十进制文本"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "after about 1, 5, 30 minutes, 2, 6, 24 hours and so on, ten times in about 7 days"
  retries-zh: "约 1、5、30 分钟、2、6、24 小时等，约 7 天内十次"
  proven-en: "not tested against an SDK; implemented as public ports of the checksum have it"
  proven-zh: "仅按校验和公开移植版本的公式"
  retries-for: 168h
  key-merchant-key-zh: "商户密钥（16 位）"
sources:
  - "checksum, retries: paytm/paytm-agent-skills webhooks"
  - "refunds: developer.paytm.com/docs/success-refund-webhook"
