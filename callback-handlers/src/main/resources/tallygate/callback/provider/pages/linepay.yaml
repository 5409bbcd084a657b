page:
  support: payment-only
  needs-api: yes
  reconciliation-only-en: "No refund notification is known for this provider: book refunds when you make them, or find them by reconciliation."
  reconciliation-only-zh: "未发现该渠道的退款通知：请在发起退款时自行入账，或通过对账发现。"
  refunds: not-sent
  chargebacks: not-sent
  order: "orderId"
  booking-en: "A captured payment is `paid`. Refunds are `refunded` when a query finds them. `request.0110` means that the buyer consented: your service then confirms the payment with its amount, and the paid state follows when the notification is repeated or reconciliation queries it."
  booking-zh: "已请款的支付记为 `paid`；查询到的退款记为 `refunded`。`request.0110` 表示买家已同意：你的服务随后带金额确认付款，通知重发或对账查单时才会得到已支付状态。"
  limit-en: "LINE Pay calls only when the buyer consents, and no money moves until your service confirms the payment. Tallygate does not confirm it, and books it only when a later query finds it."
  limit-zh: "LINE Pay 只在买家同意时回调；你的服务确认支付之前不会扣款。Tallygate 不会代为确认，只在之后的查询发现该支付时才入账。"
  dashboard-en: "Pass the URL as confirmUrl with each payment request (confirmUrlType SERVER, or the buyer's browser)."
  dashboard-zh: "每次付款请求以 confirmUrl 给出地址（confirmUrlType 为 SERVER，或由买家浏览器访问）。"
  checked-en: "nothing is signed: LINE Pay is queried before anything is delivered."
  checked-zh: "没有签名：该调用仅为提示，处理前先向 LINE Pay 查询。"
  events-en: "the transaction id has 19 digits and is kept as a string; the amount comes from the API"
  events-zh: "交易编号为 19 位，按文本保存；不采信任何金额"
  answered-en: "stored for confirmation: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "作为提示存储：200；拒绝：401；暂未存储：503"
  retries-en: "none"
  retries-zh: "不重发"
  proven-en: "implemented from public descriptions; the body is not signed"
  proven-zh: "仅按公式；没有签名"
  retries-for: 0h
sources:
  - "developers.line.biz/en/docs/line-pay"
