page:
  support: payment-only
  refunds: booked
  chargebacks: booked
  booking-en: "A `Paid` credit is `paid`. A debit (`DBIT`) is `refunded` if `Paid` or `Refunded`, and `charged-back` if `Chargebacked`. A refund has its own `MerchantReference`, which is not used as the order. If you pass the order number there, set `order-field: MerchantReference`."
  booking-zh: "贷记的 `Paid` 记为 `paid`。借记（`DBIT`）的 `Paid` 或 `Refunded` 记为 `refunded`，`Chargebacked` 记为 `charged-back`。退款有自己的 `MerchantReference`，默认不作为订单号；若在其中传订单号，请设置 `order-field: MerchantReference`。"
  order: "MerchantReference, EndToEndId"
  dashboard-en: "TrustPay merchant portal › the project: notification address and secret key."
  dashboard-zh: "TrustPay 商户后台 › 项目：通知地址与密钥。"
  checked-en: "HMAC-SHA256 over all other scalar values, sorted and joined with slashes, numbers with two decimals."
  checked-zh: "对其余全部标量值排序、以斜杠连接（数字取两位小数）后验 HMAC-SHA256。"
  events-en: "the event id is the payment with its state; decimal amount with its currency"
  events-zh: "事件标识为支付编号加状态；带币种的十进制金额"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "not tested against an SDK; implemented as public integrations use it"
  proven-zh: "仅按公开集成所用公式"
  retries-for: 0h
  key-secrets-zh: "项目密钥"
sources:
  - "signature: juspay/hyperswitch trustpay connector"
  - "fields: juspay/hyperswitch trustpay/transformers.rs"
