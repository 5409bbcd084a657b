page:
  other-types: "CHECKOUT.ORDER.APPROVED, CHECKOUT.ORDER.COMPLETED, CUSTOMER.DISPUTE.CREATED, INVOICING.INVOICE.PAID, PAYMENT.REFUND.COMPLETED"
  support: lifecycle
  refunds: booked
  chargebacks: booked
  subscribe: "PAYMENT.CAPTURE.COMPLETED, PAYMENT.CAPTURE.PENDING, PAYMENT.CAPTURE.REFUNDED, PAYMENT.CAPTURE.REVERSED, PAYMENT.REFUND.FAILED, PAYMENT.SALE.COMPLETED, PAYMENT.SALE.REFUNDED, PAYMENT.SALE.REVERSED, CUSTOMER.DISPUTE.RESOLVED"
  order: "custom_id, custom, invoice_id, invoice_number, related_ids.order_id"
  booking-en: "For captures and sales, `COMPLETED` is `paid` unless the resource is still pending, `REFUNDED` is `refunded`, and `REVERSED` is `charged-back`. `PAYMENT.REFUND.FAILED` reverses a booked refund. A dispute resolved for the seller reverses a booked chargeback. `RESOLVED_WITH_PAYOUT` does not say who was paid and is reported. Temporary holds during a dispute are not booked."
  booking-zh: "capture 与 sale 的 `COMPLETED` 记为 `paid`（资源仍为 pending 时除外），`REFUNDED` 记为 `refunded`，`REVERSED` 记为 `charged-back`。`PAYMENT.REFUND.FAILED` 冲正已入账的退款；卖家胜诉时冲正已入账的拒付。`RESOLVED_WITH_PAYOUT` 未说明赔付给哪一方，只报告。拒付期间的临时冻结不入账。"
  statements-en: "A pending sale or refund is not delivered. If it completes later, fetch or import its day again. Pending holds, payouts and withdrawals count for the balance once, on the day they began. Say that a payout of 100.00 is pending on 2 March and is denied on 4 March: 2 March keeps its -100.00. A failed withdrawal of 100.00 likewise stays among the payouts, and PayPal returns the 100.00 in a row of its own, which counts under `other`."
  statements-zh: "处理中的收款或退款不会投递；如果之后完成，请重新下载或导入当天的账单。处理中的资金冻结、对外付款和提现按发起日计入余额，且只计一次。假设一笔 100.00 的对外付款 3 月 2 日处于处理中，3 月 4 日被拒绝：3 月 2 日的 -100.00 仍然保留。失败的 100.00 提现同样仍计入提现，PayPal 会另用一行退回这 100.00，计入 `other`。"
  dashboard-en: "PayPal developer dashboard › the app › Webhooks: add the URL (https, port 443) and take the webhook id. Unless certificate-download is on, as init sets it, put the certificate behind PAYPAL-CERT-URL, with its intermediates, under certificate."
  dashboard-zh: "PayPal 开发者后台 › 应用 › Webhooks：添加地址（https，443 端口），取得 webhook id。init 会开启 certificate-download；若未开启，请把 PAYPAL-CERT-URL 指向的证书（含中间证书）填入 certificate。"
  checked-en: "RSA with SHA-256 over transmission id, transmission time, webhook id and the unsigned decimal CRC-32 of the raw body. The certificate must be valid, named messageverificationcerts….paypal.com, chain to an authority, and PAYPAL-CERT-URL must be one of PayPal's own hosts. SHA-1 is rejected. The timestamp is not checked unless `tolerance` is set."
  checked-zh: "对传输编号、传输时间、webhook id 与原始报文体 CRC-32（无符号十进制）验 SHA256-RSA。证书须有效、名称为 messageverificationcerts….paypal.com、链接至认证机构，且 PAYPAL-CERT-URL 属于 PayPal 自有域名。SHA-1 拒绝。未设置 `tolerance` 时不判断时间。"
  events-en: "the event id is `id`; amounts are decimal strings with their currency; captures and sales count as paid once, refunds once per refund id"
  events-zh: "事件标识为 `id`；金额为带币种的十进制文本；收款按交易一次、退款按退款编号一次"
  answered-en: "stored: 200; rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200；拒绝：401；暂未存储：503"
  retries-en: "up to 25 times over 3 days"
  retries-zh: "3 天内最多 25 次"
  proven-en: "tested against the checks of the official rest-api-sdk, in both directions, short of its download of the certificate"
  proven-zh: "与官方 rest-api-sdk 的校验双向对照（不含其下载证书的步骤）"
  retries-for: 72h
  key-webhook-id-zh: "PayPal 后台中 webhook 的编号"
  key-certificate-zh: "PAYPAL-CERT-URL 指向的证书及其中间证书；多份同时有效"
  key-root-certificate-zh: "必须为该证书担保的认证机构"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
sources:
  - "signature, certificate: paypal/PayPal-Java-SDK SSLUtil, Event; retries: developer.paypal.com/api/rest/webhooks"
  - "customer: paypal/paypal-rest-api-specifications orders, subscriptions, payments"
