page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  chargebacks: booked
  order: "metadata.order_id, orderNumber, orderId"
  booking-en: "The payment (`tr_`) or order (`ord_`) is queried. A paid payment is `paid`, a completed refund `refunded` and a chargeback `charged-back`; failed refunds and reversed chargebacks are reversed. For the Orders API, set the webhook URL on the order only. If a refund from before the account's opening completes or fails, it is reported, because Mollie gives only its creation time."
  booking-zh: "网关查询支付（`tr_`）或订单（`ord_`）：已支付记为 `paid`，已完成的退款记为 `refunded`，拒付记为 `charged-back`；退款失败或拒付撤回时冲正。使用 Orders API 时只在订单上设置 webhook URL。账户启用之前发起的退款完成或失败时只报告差异，因为 Mollie 只给出它的创建时间。"
  dashboard-en: "Pass the URL as webhookUrl with each payment (classic webhooks). Mollie's newer signed webhooks are the provider `mollie`."
  dashboard-zh: "每笔支付以 webhookUrl 给出地址（经典 webhook）。Mollie 新式带签名的 webhook 请用渠道 `mollie`。"
  checked-en: "nothing is signed: only an id comes, and the payment is fetched before anything is delivered."
  checked-zh: "没有签名：只带编号，处理前先取得支付内容。"
  events-en: "the event id is the payment's id with its confirmed state"
  events-zh: "事件标识为支付编号加确认后的状态"
  answered-en: "stored for confirmation: 200, also for unknown ids; rejected: 401; temporarily unavailable: 503"
  answered-zh: "作为提示存储：200，编号未知亦然；拒绝：401；暂未存储：503"
  retries-en: "ten times over 26 hours (unconfirmed)"
  retries-zh: "26 小时内十次（未经核实）"
  proven-en: "implemented from public descriptions; the body is not signed"
  proven-zh: "仅按公式；没有签名"
  retries-for: 26h
sources:
  - "docs.mollie.com/overview/webhooks"
  - "customer: mollie/mollie-api-php src/Resources/Payment.php"
