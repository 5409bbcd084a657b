page:
  support: payment-only
  needs-api: yes
  refunds: booked
  chargebacks: not-sent
  subscribe: "PAYMENT_STATUS_CHANGED, DEPOSIT_CALLBACK"
  order: "orderId"
  booking-en: "The payment is queried. `DONE` is `paid`, and each completed cancellation is `refunded`. A virtual account that returns from `DONE` to `WAITING_FOR_DEPOSIT` is reported, not reversed, because the buyer may deposit again; ask Toss to delay deposit notifications."
  booking-zh: "网关会查询支付。`DONE` 记为 `paid`，每笔已完成的取消记为 `refunded`。虚拟账户从 `DONE` 退回 `WAITING_FOR_DEPOSIT` 时只报告、不冲销，因为买家可能再次入金；可请 Toss 延迟入金通知。"
  dashboard-en: "Toss Payments developer centre › Webhooks: address and events; the security key for payouts and sellers is under API keys."
  dashboard-zh: "Toss Payments 开发者中心 › Webhooks：地址与事件；代付与卖家的安全密钥见 API 密钥页。"
  checked-en: "payout.changed and seller.changed: HMAC-SHA256 over body and transmission time, any of the listed signatures. DEPOSIT_CALLBACK: its secret must be the payment's. Everything else is unsigned: the payment is queried before anything is delivered."
  checked-zh: "payout.changed 与 seller.changed：对报文体与传输时间验 HMAC-SHA256，任一签名相符即可。DEPOSIT_CALLBACK：其 secret 须为该支付的 secret。其余均无签名，仅为提示：先查询支付状态再处理。"
  events-en: "the event id is the transmission id, or the payment with its confirmed state; whole won"
  events-zh: "事件标识为传输编号，或支付编号加确认后的状态；韩元整数"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "seven times after 1, 4, 16, 64, 256, 1024 and 4096 minutes; the response must arrive within 10 s"
  retries-zh: "1、4、16、64、256、1024、4096 分钟后共七次；须在 10 秒内应答"
  proven-en: "not tested against an SDK; implemented as public integrations use it"
  proven-zh: "仅按公开集成所用公式"
  retries-for: 96h
  key-security-keys-zh: "代付与卖家事件的安全密钥，全部同时有效"
  key-secrets-zh: "虚拟账户付款（DEPOSIT_CALLBACK）的 secret"
sources:
  - "events: docs.tosspayments.com/reference/using-api/webhook-events"
