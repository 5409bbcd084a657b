page:
  support: signature-only
  refunds: not-sent
  chargebacks: not-sent
  order: "VendorTxCode"
  booking-en: "Notifications have no amount."
  booking-zh: "通知不含金额。"
  limit-en: "Not for production: Opayo issues a security key for each transaction, so an endpoint, with its one fixed key, serves only one and rejects all others."
  limit-zh: "不能用于生产：Opayo 为每笔交易单独签发 security key，而端点只有一把固定密钥，因此只能处理一笔交易，其余都会被拒绝。"
  dashboard-en: "Pass the URL as NotificationURL when a transaction is registered (Opayo Server)."
  dashboard-zh: "登记交易时以 NotificationURL 给出地址（Opayo Server）。"
  checked-en: "MD5 over the values that the protocol lists in its order, with the vendor name and the security key of the transaction."
  checked-zh: "按协议规定顺序拼接各字段、商户名与该交易的 security key 后验 MD5。"
  events-en: "the event id is `VPSTxId` with its status; no amount is named: take it from your order"
  events-zh: "事件标识为 `VPSTxId` 加状态；通知不含金额：以订单为准"
  answered-en: "stored: 200 `Status=OK` with RedirectURL, lines ended by CR LF; rejected: 401 and temporarily unavailable: 503, with `Status=ERROR`"
  answered-zh: "已存储：200 `Status=OK` 与 RedirectURL，行尾为 CR LF；拒绝：401，暂未存储：503，内容为 `Status=ERROR`"
  retries-en: "none is promised: without a response the transaction is cancelled"
  retries-zh: "不保证重发：无应答则交易取消"
  proven-en: "not tested against an SDK; implemented as omnipay-sagepay does it"
  proven-zh: "仅按公式（与 omnipay-sagepay 一致）"
  retries-for: 0h
  key-vendor-zh: "Opayo 商户名；不参与签名时留空"
  key-security-key-zh: "登记应答中的 security key"
  key-redirect-url-zh: "付款后买家将前往的商店页面"
sources:
  - "signature: thephpleague/omnipay-sagepay ServerNotifyTrait; answer: developer-eu.elavon.com"
