page:
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "Ds_Order"
  booking-en: "If approved, types 0 and 38 are `paid`, 2 is `captured`, 3 is `refunded`, and 45 reverses the payment. Types 8, 34, 37, 46, 47 and 48 are reported. A refund has no id, so two refunds of one order with the same amount in the same minute count as one."
  booking-zh: "交易获批时，类型 0 和 38 记为 `paid`，2 记为 `captured`，3 记为 `refunded`，45 冲销支付。类型 8、34、37、46、47、48 只报告。退款没有编号，因此同一订单在同一分钟内金额相同的两笔退款只计一次。"
  dashboard-en: "Redsys administration › the terminal: the SHA-256 key. Pass the URL as Ds_Merchant_MerchantURL with each order or set for the terminal."
  dashboard-zh: "Redsys 管理后台 › 终端：SHA-256 密钥。回调地址由每次下单的 Ds_Merchant_MerchantURL 给出，或在终端设置。"
  checked-en: "an HMAC over Ds_MerchantParameters as received, with a key derived from the order under the terminal's key: SHA-512 and AES for `HMAC_SHA512_V2` and `HMAC_SHA512_V1`, SHA-256 and 3DES for `HMAC_SHA256_V1`. `merchant-id` is compared with Ds_MerchantCode."
  checked-zh: "以终端密钥从订单号派生密钥，校验收到的 Ds_MerchantParameters 的 HMAC：`HMAC_SHA512_V2` 与 `HMAC_SHA512_V1` 使用 SHA-512 和 AES，`HMAC_SHA256_V1` 使用 SHA-256 和 3DES。`merchant-id` 与 Ds_MerchantCode 比对。"
  events-en: "the event id is built from order, type and response; minor units, currency by its number; 0000 to 0099 is paid, 0900 a refund"
  events-zh: "没有事件编号：订单、类型与结果码；最小货币单位，币种为数字代码；0000 至 0099 为已付款，0900 为退款"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "SHA-512: tested with the derived key of Redsys's worked example. SHA-256: a published sample on which two public libraries agree, not part of the test suite"
  proven-zh: "SHA-512：以 Redsys 官方示例的派生密钥测试。SHA-256：两个公开库一致的公开示例，未纳入测试"
  retries-for: 0h
  key-secrets-zh: "终端的签名密钥"
sources:
  - "signature: minube/redsys-api, ssheduardo/sermepa"
