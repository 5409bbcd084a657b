page:
  title-zh: "抖音小程序担保支付"
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "cp_orderno"
  booking-en: "With status `SUCCESS`, type `payment` is `paid` and type `refund` is `refunded`."
  booking-zh: "状态为 `SUCCESS` 时，`payment` 记为 `paid`，`refund` 记为 `refunded`。"
  dashboard-en: "Douyin open platform › the mini-program › payment: set the callback address and the token."
  dashboard-zh: "抖音开放平台 › 小程序 › 支付：设置回调地址与 token。"
  checked-en: "SHA-1 over the sorted texts of timestamp, nonce, msg and the token. The timestamp is not checked unless `tolerance` is set."
  checked-zh: "对时间戳、随机串、msg 与 token 排序拼接后验 SHA-1。未设置 `tolerance` 时不判断时间。"
  events-en: "the event id is the order with type and status, from the signed `msg`; amounts in fen"
  events-zh: "事件标识为已签名 `msg` 中的订单加类型与状态；金额单位分"
  answered-en: "stored: 200 `{\"err_no\":0,\"err_tips\":\"success\"}`; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200 `{\"err_no\":0,\"err_tips\":\"success\"}`；拒绝：401；暂未存储：503"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "a published sample with its expected signature (yansongda/pay); not part of the test suite"
  proven-zh: "公开示例及其已知结果（yansongda/pay）；本构建的测试未运行"
  retries-for: 0h
  key-secrets-zh: "开发者后台设置的回调 token"
sources:
  - "signature: yansongda/pay src/Plugin/Douyin/V1/Pay/CallbackPlugin.php"
