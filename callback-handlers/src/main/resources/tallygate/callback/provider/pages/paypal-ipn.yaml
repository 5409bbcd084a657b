page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  chargebacks: booked
  order: "invoice, custom, rp_invoice_id"
  booking-en: "`merchant-id` is your `receiver_id`. `Completed` is `paid`, except for an authorisation. `Refunded` is `refunded`, `Reversed` is `charged-back` and `Canceled_Reversal` is `chargeback-reversed`. An `adjustment` that settles a dispute is one of the last two, by its sign. The amount is `mc_gross`, which can be net of PayPal's fee on a reversal."
  booking-zh: "`merchant-id` 即你的 `receiver_id`。`Completed`（授权除外）、`Refunded`、`Reversed`、`Canceled_Reversal` 分别记为 `paid`、`refunded`、`charged-back`、`chargeback-reversed`。了结拒付的 `adjustment` 按金额正负记为后两者之一。金额取 `mc_gross`，撤销时可能已扣除 PayPal 手续费。"
  dashboard-en: "PayPal account › Seller tools › Instant payment notifications: enter the URL. Use webhooks where you can: IPN proves nothing by itself."
  dashboard-zh: "PayPal 账户 › 卖家工具 › 即时付款通知：填写地址。能用 webhook 时请用 webhook：IPN 本身无法证明真伪。"
  checked-en: "nothing is signed. The notification is posted back to PayPal unchanged with cmd=_notify-validate, and only VERIFIED is accepted."
  checked-zh: "没有签名。通知只是提示：将原字节加 cmd=_notify-validate 回传 PayPal，仅 VERIFIED 有效。"
  events-en: "the event id is `txn_id` with `payment_status`; `mc_gross` with `mc_currency`; read in the `charset` of the notification"
  events-zh: "事件标识为 `txn_id` 加 `payment_status`；`mc_gross` 与 `mc_currency`；按通知的 `charset` 读取"
  answered-en: "stored for confirmation: 200 with an empty body; rejected: 401; temporarily unavailable: 503"
  answered-zh: "作为提示存储：200，空内容；拒绝：401；暂未存储：503"
  retries-en: "up to 15 times, for up to 4 days"
  retries-zh: "最多 15 次，最长 4 天"
  proven-en: "implemented from public descriptions; the body is not signed"
  proven-zh: "仅按公式；没有签名"
  retries-for: 96h
sources:
  - "paypal/ipn-code-samples; developer.paypal.com/api/nvp-soap/ipn"
  - "customer: activemerchant/offsite_payments paypal tests"
