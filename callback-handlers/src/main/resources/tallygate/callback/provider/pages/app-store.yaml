page:
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "appAccountToken, originalTransactionId"
  booking-en: "`ONE_TIME_CHARGE`, `SUBSCRIBED`, `DID_RENEW` and an `UPGRADE` are `paid`, with the transaction's `price`: what the customer pays, before Apple's commission. `REFUND` is `refunded`, by `revocationPercentage` if it is partial, and `REFUND_REVERSED` reverses it. Family Sharing books nothing. Sandbox notifications are test events. A renewal or resubscription without `appAccountToken` takes the token of its subscription's other payments. With an In-App Purchase key, gap checks recover missed notifications from Apple's notification history."
  reconciliation-only-en: "Apple does not announce the unused time that it credits on an upgrade, so the booked sum is then too high."
  booking-zh: "`ONE_TIME_CHARGE`、`SUBSCRIBED`、`DID_RENEW` 及 `UPGRADE` 按交易的 `price`（顾客支付的金额，未扣除 Apple 佣金）记为 `paid`。`REFUND` 记为 `refunded`，部分退款按 `revocationPercentage` 计算；`REFUND_REVERSED` 将其冲销。家人共享不入账。沙盒通知属于测试事件。没有 `appAccountToken` 的续订或重新订阅，沿用同一订阅其他支付的 token。配置 App 内购买密钥后，漏单检查会从 Apple 的通知历史补单。"
  reconciliation-only-zh: "升级时退还的未用时长，Apple 不会通知，此时入账金额偏高。"
  dashboard-en: "App Store Connect › the app › App Information › App Store Server Notifications: enter the URL and choose version 2. Pass your order's UUID as `appAccountToken` with each purchase."
  dashboard-zh: "App Store Connect › 应用 › App 信息 › App Store 服务器通知：填写地址并选择版本 2。每次购买时以 `appAccountToken` 传入订单的 UUID。"
  checked-en: "ES256 over the notification and over its transaction. Each chain must lead to `root-certificate` at the time of signing and carry the App Store's extensions. Revocation is not checked. The bundle id must be in `bundle-id`; `app-id` is compared with `appAppleId`."
  checked-zh: "分别校验通知及其交易的 ES256 签名。证书链须在签名时刻可追溯到 `root-certificate`，并带有 App Store 的扩展。不检查吊销状态。bundle id 须在 `bundle-id` 中；`app-id` 与 `appAppleId` 比对。"
  events-en: "the event id is `notificationUUID`; the content is the decoded notification, with the decoded transaction as `transactionInfo`"
  events-zh: "事件标识为 `notificationUUID`；内容为解码后的通知，解码后的交易位于 `transactionInfo`"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "five times over about a week; never in the sandbox"
  retries-zh: "约一周内重试五次；沙盒不重试"
  proven-en: "tested against Apple's app-store-server-library for Java, with generated certificate chains"
  proven-zh: "以生成的证书链与 Apple 的 Java 版 app-store-server-library 对照"
  retries-for: 7d
  key-root-certificate-zh: "apple.com/certificateauthority 上的 Apple Root CA - G3，PEM 格式"
  key-issuer-id-zh: "App 内购买密钥的 issuer id：用于漏单检查"
  key-key-id-zh: "该密钥的 id"
  key-api-private-key-zh: "其 .p8 文件的内容"
  key-bundle-id-zh: "应用的 bundle id，或其列表"
  key-test-certificate-zh: "自备的三级证书链，仅用于生成测试回调；默认为第一张 root-certificate"
  key-test-private-key-zh: "该证书链首张证书的 P-256 私钥"
sources:
  - "verification, fields, notification history: apple/app-store-server-library-java"
