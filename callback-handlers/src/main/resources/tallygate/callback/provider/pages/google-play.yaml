page:
  support: lifecycle
  needs-api: yes
  refunds: booked
  refund-notice: on-request
  chargebacks: booked
  order: "obfuscatedExternalProfileId, obfuscatedExternalAccountId, orderId"
  booking-en: "A notification names no amount, so the gateway stores it, queries the purchase and its order, and delivers their events together with the notification. `order.processed` is `paid` with the order's `total`: what the customer pays, including tax and before Google's fee. Each renewal is a new order. A partial refund is `refunded`; a full refund takes the rest, as `charged-back` if its reason is a chargeback. Purchases by licence testers are test events. A purchase or refund whose order cannot be found is reported, as are all of them with `service-account-key: none`. Notifications and renewals take the order of their purchase, a resubscription in the Play Store that of the expired one. Gap checks recover missed refunds and chargebacks from the list of voided purchases; Google keeps no list of purchases. Your app or server must still acknowledge each purchase."
  booking-zh: "通知不含金额，网关先存储，再查询购买记录及其订单，并把查到的事件与通知一起投递。`order.processed` 按订单的 `total`（顾客支付的含税金额，未扣除 Google 服务费）记为 `paid`；每次续订都是新订单。部分退款记为 `refunded`；全额退款扣回剩余金额，原因为拒付时记为 `charged-back`。许可测试人员的购买属于测试事件。查不到订单的购买或退款只报告；设置 `service-account-key: none` 时全部只报告。通知与续订沿用购买记录的订单号，在 Play 商店内重新订阅则沿用已过期订阅的订单号。漏单检查从作废购买列表补回遗漏的退款与拒付；Google 不提供购买列表。每笔购买仍须由你的应用或服务器确认（acknowledge）。"
  reconciliation-only-en: "No notification is known for a partial refund by amount: it is booked with the next notification for that order, so book it when you make it, or find it by reconciliation."
  reconciliation-only-zh: "未发现按金额部分退款的通知：这类退款要等该订单的下一条通知才会入账，请在发起退款时自行入账，或通过对账发现。"
  dashboard-en: "Play Console › Monetisation setup: enter a Pub/Sub topic and choose all notifications, including one-time products. Give the topic a push subscription to this URL with authentication enabled and payload unwrapping off. Pass your order number as `obfuscatedProfileId` with each purchase."
  dashboard-zh: "在 Play Console 的创收设置中填写 Pub/Sub 主题，并选择包含一次性商品在内的全部通知。为该主题创建指向此地址的推送订阅，启用身份验证，不要启用载荷解封。每次购买时以 `obfuscatedProfileId` 传入订单号。"
  checked-en: "the RS256 token in `Authorization`: Google's signature, issuer, lifetime, audience, and `push-account` as its verified email address. The package must be in `package-name`. The token does not cover the body, so amounts and states come from the API only."
  checked-zh: "校验 `Authorization` 中的 RS256 令牌：Google 的签名、签发者、有效期、audience，以及已验证的邮箱是否为 `push-account`。包名须在 `package-name` 中。令牌不覆盖请求体，因此金额与状态只取自 API。"
  events-en: "a notification's id is Pub/Sub's `messageId` and its content the decoded `data`; an order's events have the order as content, with the purchase as `purchase`"
  events-zh: "通知的标识为 Pub/Sub 的 `messageId`，内容为解码后的 `data`；订单事件的内容为订单，购买记录位于 `purchase`"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "for as long as the subscription retains messages, seven days by default"
  retries-zh: "在订阅的消息保留期内持续重试，默认七天"
  proven-en: "tested with generated tokens and a mock API in the shape of Google's discovery document"
  proven-zh: "以生成的令牌和按 Google discovery 文档构造的模拟 API 测试"
  retries-for: 7d
  key-package-name-zh: "应用的包名，或其列表"
  key-push-account-zh: "推送订阅用于身份验证的服务账号邮箱"
  key-audience-zh: "推送订阅的 audience；默认为端点的 URL"
  key-public-key-zh: "自备的公钥，仅用于测试回调"
  key-certificate-zh: "Google 的令牌证书；经常更换，建议改设 certificate-download: on"
  key-test-private-key-zh: "用于签署测试回调"
  key-service-account-key-zh: "在 Play Console 中有权查看财务数据的服务账号的 JSON 密钥"
sources:
  - "notifications: developer.android.com/google/play/billing/rtdn-reference; awa/go-iap playstore"
  - "token: cloud.google.com/pubsub/docs/authenticate-push-subscriptions"
  - "purchases, orders: the discovery document androidpublisher.v3, revision 20260924"
