page:
  title-zh: "微信小程序虚拟支付"
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "OutTradeNo, MchOrderId"
  booking-en: "`xpay_goods_deliver_notify` and a mini-game's `minigame_game_pay_goods_deliver_notify` are `paid`, and a successful `xpay_refund_notify` is `refunded`. WeChat does not say whether `ActualPrice` is for one item or all, so a purchase with a `Quantity` above 1 is reported instead of booked. Coin events are reported, since a top-up may be refunded. The gateway's acknowledgement tells WeChat that the goods were delivered. It gives no advice on Apple's refund queries."
  booking-zh: "`xpay_goods_deliver_notify` 及小游戏的 `minigame_game_pay_goods_deliver_notify` 记为 `paid`，成功的 `xpay_refund_notify` 记为 `refunded`。微信未说明 `ActualPrice` 是单价还是总价，因此 `Quantity` 大于 1 的购买只报告、不入账。代币事件只报告，因为充值可能被退款。网关的应答即向微信确认已发货。网关不对 Apple 的退款问询给出建议。"
  dashboard-en: "Mini-program console › Development › Message push: enter the URL, a token and an EncodingAESKey, and choose secure mode, with XML or JSON. Start the gateway first: WeChat tests the URL when you save. All other pushed messages of the mini-program arrive here too, as `notice`."
  dashboard-zh: "小程序后台 › 开发管理 › 消息推送：填写 URL、Token 与 EncodingAESKey，选择安全模式，数据格式 XML 或 JSON 均可。保存时微信会校验 URL，请先启动网关。小程序的其他推送消息也会到达这里，类型为 `notice`。"
  checked-en: "SHA-1 over the sorted token, timestamp, nonce and ciphertext, then AES-256-CBC. `app-id` is compared with the id inside the ciphertext. Plain messages are rejected, because their signature does not cover the body."
  checked-zh: "对 Token、时间戳、随机串与密文排序拼接后验 SHA-1，再以 AES-256-CBC 解密。`app-id` 与密文中的 appid 比对。明文消息的签名不覆盖报文，因此被拒绝。"
  events-en: "the event id is the event with its order or refund; amounts in fen"
  events-zh: "事件标识为事件名加订单号或退款单号；金额单位分"
  answered-en: "stored: 200 `success`; URL test: its `echostr`; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200 `success`；URL 校验：返回 `echostr`；拒绝：401；暂未存储：503"
  retries-en: "not documented"
  retries-zh: "未查到公开说明"
  proven-en: "decryption is tested with a known answer from WxJava's tests"
  proven-zh: "解密以 WxJava 测试中的已知结果验证"
  retries-for: 0h
  key-secrets-zh: "消息推送的 Token"
  key-aes-key-zh: "消息推送的 EncodingAESKey，43 个字符"
sources:
  - "encryption: binarywang/WxJava WxCryptUtilTest; fields: the types of public Go and Python SDKs"
