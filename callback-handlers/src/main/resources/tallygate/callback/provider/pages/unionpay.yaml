page:
  title-zh: "银联全渠道 5.1.0"
  support: lifecycle
  refunds: booked
  chargebacks: not-sent
  order: "orderId"
  booking-en: "With `respCode` 00, `txnType` 01, 03 and 11 are `paid`, 02 is `authorised`, 04 and 31 are `refunded`, and 33 is `payment-reversed`. A transaction with `origQryId` takes the order of the original. `A6` is reported: query UnionPay yourself."
  booking-zh: "`respCode` 为 00 时，`txnType` 01、03、11 记为 `paid`，02 记为 `authorised`，04、31 记为 `refunded`，33 记为 `payment-reversed`。带 `origQryId` 的交易沿用原交易的订单号。`A6` 只报告，请自行向银联查询。"
  dashboard-en: "Pass the URL as backUrl with each order. Roots and intermediates come from open.unionpay.com (acp_prod_root.cer, acp_prod_middle.cer); test ones are others."
  dashboard-zh: "回调地址由每次下单的 backUrl 给出。根证书与中级证书取自 open.unionpay.com（acp_prod_root.cer、acp_prod_middle.cer）；测试环境使用另一套。"
  checked-en: "RSA with SHA-256 over the hexadecimal SHA-256 of all fields but `signature`, sorted, with the certificate that the message carries: it must be valid, chain to the configured root, and belong to 中国银联股份有限公司. With `secure-key` also signMethod 11 and 12. SHA-1 (version 5.0.0) is rejected. The timestamp is not checked. `merchant-id` is compared with merId."
  checked-zh: "对除 `signature` 外全部字段排序后的 SHA-256 十六进制文本验 SHA256-RSA，证书随报文而来：须在有效期内、链接至所配置的根证书、且属于“中国银联股份有限公司”。配置 `secure-key` 后亦接受 signMethod 11、12。SHA-1（5.0.0）拒绝。不判断时间。`merchant-id` 与 merId 比对。"
  events-en: "the event id is `queryId` with `txnType`; `txnAmt` in fen, the currency by its number (156); `respCode` 00 is done"
  events-zh: "事件标识为 `queryId` 加 `txnType`；`txnAmt` 单位分，币种为数字代码（156）；`respCode` 00 为成功"
  answered-en: "stored: 200 (the body is not read); rejected: 401; temporarily unavailable: 503"
  answered-zh: "已存储：200（内容不被读取）；拒绝：401；暂未存储：503"
  retries-en: "up to five times after 1, 2, 4 and 5 minutes; the response must arrive within 10 s"
  retries-zh: "1、2、4、5 分钟后，最多五次；须在 10 秒内应答"
  proven-en: "a published test-environment message with its expected signature; the rest not tested against an SDK; not part of the test suite"
  proven-zh: "公开的测试环境报文及其已知结果；其余仅按公式；本构建的测试未运行"
  retries-for: 1h
  key-root-certificate-zh: "银联根证书（acp_prod_root.cer）；没有它则只接收测试事件，且不执行"
  key-intermediate-certificate-zh: "银联中级证书（acp_prod_middle.cer）"
  key-expected-sign-cert-cn-org-zh: "签名证书的所有者；通常为 中国银联股份有限公司"
  key-secure-key-zh: "signMethod 11、12 使用的密钥（如商户使用）"
  key-test-private-key-zh: "只用于生成测试回调的私钥；绝不要填平台自己的或商户正式的私钥"
  key-test-certificate-zh: "测试私钥对应的证书"
sources:
  - "signature, certificate: smartwalle/unionpay, egzosn/pay-java-parent UnionPayService; retries: smartwalle/unionpay notify.go"
