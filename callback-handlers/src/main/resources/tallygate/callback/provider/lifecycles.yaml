# The webhooks that `tallygate sign --lifecycle` plays, cut down to the fields that matter. Values are invented.
#
# ${order}     the merchant's order number
# ${id}        digits derived from the order, so that steps can be played in separate runs and a repeated step books nothing more
# ${event}     digits that differ for each webhook
# ${amount}, ${refund}, ${rest}   in the provider's unit; the dispute covers the rest. ${refund-minor} is for ids
# ${refund-share}   the refund in thousandths of a percent of the amount
# ${currency}, ${currency-lower}, ${time}, ${epoch}, ${merchant-id}, ${app-id}
#
# A step is a list of webhooks. `type` is for providers that send the event type outside the signed or encrypted content.
# A webhook without a body is the provider's usual sample.
# `harmless` is what `check-receiver` sends instead of a payment: an event that no receiver acts on. ${live} is true or false.

stripe:
  currency: USD
  decimals: { ISK: 2, UGX: 2, MGA: 0 }
  harmless: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":${live},"pending_webhooks":1,"request":{"id":null,"idempotency_key":null},"type":"tallygate.check","data":{"object":{"id":"check_${event}","object":"tallygate.check","metadata":{}}}}'
  # As in real traffic, only the Checkout Session names the order.
  checkout:
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"payment_intent.succeeded","data":{"object":{"id":"pi_${id}","object":"payment_intent","currency":"${currency-lower}","status":"succeeded","metadata":{},"amount":${amount},"amount_received":${amount},"latest_charge":"ch_${id}"}}}'
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"charge.succeeded","data":{"object":{"id":"ch_${id}","object":"charge","currency":"${currency-lower}","status":"succeeded","metadata":{},"payment_intent":"pi_${id}","amount":${amount},"amount_captured":${amount},"amount_refunded":0,"captured":true}}}'
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"checkout.session.completed","data":{"object":{"id":"cs_${id}","object":"checkout.session","currency":"${currency-lower}","status":"complete","metadata":{},"payment_intent":"pi_${id}","mode":"payment","amount_total":${amount},"payment_status":"paid","client_reference_id":"${order}"}}}'
  refund:
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"refund.created","data":{"object":{"id":"re_${refund-minor}${id}","object":"refund","currency":"${currency-lower}","status":"succeeded","metadata":{},"payment_intent":"pi_${id}","charge":"ch_${id}","amount":${refund}}}}'
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"charge.refunded","data":{"object":{"id":"ch_${id}","object":"charge","currency":"${currency-lower}","status":"succeeded","metadata":{},"payment_intent":"pi_${id}","amount":${amount},"amount_captured":${amount},"amount_refunded":${refund},"captured":true}}}'
  dispute:
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"charge.dispute.created","data":{"object":{"id":"dp_${id}","object":"dispute","currency":"${currency-lower}","status":"needs_response","metadata":{},"payment_intent":"pi_${id}","charge":"ch_${id}","amount":${rest},"reason":"fraudulent"}}}'
    - body: '{"id":"evt_${event}","object":"event","api_version":"2025-03-31.basil","created":${epoch},"livemode":true,"type":"charge.dispute.funds_withdrawn","data":{"object":{"id":"dp_${id}","object":"dispute","currency":"${currency-lower}","status":"needs_response","metadata":{},"payment_intent":"pi_${id}","charge":"ch_${id}","amount":${rest},"reason":"fraudulent"}}}'

adyen:
  currency: EUR
  checkout:
    - body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"${signature}"},"eventCode":"AUTHORISATION","pspReference":"P${id}","merchantAccountCode":"${merchant-id}","merchantReference":"${order}","amount":{"currency":"${currency}","value":${amount}},"success":"true"}}]}'
    - body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"${signature}"},"eventCode":"CAPTURE","pspReference":"C${id}","originalReference":"P${id}","merchantAccountCode":"${merchant-id}","merchantReference":"${order}","amount":{"currency":"${currency}","value":${amount}},"success":"true"}}]}'
  refund:
    - body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"${signature}"},"eventCode":"REFUND","pspReference":"R${refund-minor}${id}","originalReference":"P${id}","merchantAccountCode":"${merchant-id}","merchantReference":"${order}","amount":{"currency":"${currency}","value":${refund}},"success":"true"}}]}'
  dispute:
    - body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"additionalData":{"hmacSignature":"${signature}"},"eventCode":"CHARGEBACK","pspReference":"D${id}","originalReference":"P${id}","merchantAccountCode":"${merchant-id}","merchantReference":"${order}","amount":{"currency":"${currency}","value":${rest}},"success":"true"}}]}'

alipay:
  currency: CNY
  unit: major
  checkout: [{}]
  refund:
    - body: 'trade_status=TRADE_SUCCESS&total_amount=${amount}&refund_fee=${refund}&out_biz_no=R${refund-minor}${id}'

braintree:
  currency: USD
  unit: major
  checkout:
    - body: '<notification><kind>transaction_settled</kind><timestamp>${time}</timestamp><subject><transaction><id>s${id}</id><type>sale</type><amount>${amount}</amount><currency-iso-code>${currency}</currency-iso-code><order-id>${order}</order-id></transaction></subject></notification>'
  refund:
    - body: '<notification><kind>transaction_settled</kind><timestamp>${time}</timestamp><subject><transaction><id>r${refund-minor}${id}</id><type>credit</type><amount>${refund}</amount><currency-iso-code>${currency}</currency-iso-code><refunded-transaction-id>s${id}</refunded-transaction-id></transaction></subject></notification>'
  dispute:
    - body: '<notification><kind>dispute_opened</kind><timestamp>${time}</timestamp><subject><dispute><id>d${id}</id><kind>chargeback</kind><amount>${rest}</amount><amount-disputed>${rest}</amount-disputed><amount-won>0.00</amount-won><currency-iso-code>${currency}</currency-iso-code><transaction><id>s${id}</id></transaction></dispute></subject></notification>'

checkout-com:
  currency: EUR
  checkout:
    - body: '{"id":"evt_${event}","type":"payment_captured","data":{"id":"pay_${id}","action_id":"act_${id}","reference":"${order}","amount":${amount},"currency":"${currency}"}}'
  refund:
    - body: '{"id":"evt_${event}","type":"payment_refunded","data":{"id":"pay_${id}","action_id":"act_${refund-minor}${id}","reference":"${order}","amount":${refund},"currency":"${currency}"}}'
  dispute:
    - body: '{"id":"evt_${event}","type":"dispute_received","data":{"id":"dsp_${id}","payment_id":"pay_${id}","payment_reference":"${order}","amount":${rest},"currency":"${currency}"}}'

douyin-mini:
  currency: CNY
  checkout: [{}]
  refund:
    - type: refund
      body: '{"appid":"${app-id}","seller_uid":"${merchant-id}","cp_refundno":"R${refund-minor}${id}","refund_no":"${refund-minor}${id}","order_id":"${id}","refund_amount":${refund},"status":"SUCCESS"}'

ecpay:
  currency: TWD
  checkout: [{}]

# These events name no amount: the gateway asks GoCardless's API, which does not know the invented payment.
gocardless:
  currency: GBP
  checkout:
    - body: '{"events":[{"id":"EV${event}","created_at":"${time}","resource_type":"payments","action":"confirmed","links":{"payment":"PM${id}"},"resource_metadata":{"order_id":"${order}"}}]}'
  refund:
    - body: '{"events":[{"id":"EV${event}","created_at":"${time}","resource_type":"refunds","action":"paid","links":{"refund":"RF${refund-minor}${id}"},"resource_metadata":{"order_id":"${order}"}}]}'
  dispute:
    - body: '{"events":[{"id":"EV${event}","created_at":"${time}","resource_type":"payments","action":"charged_back","links":{"payment":"PM${id}"},"resource_metadata":{"order_id":"${order}"}}]}'

midtrans:
  currency: IDR
  unit: major
  checkout:
    - body: '{"merchant_id":"${merchant-id}","transaction_id":"t${id}","order_id":"${order}","transaction_status":"settlement","status_code":"200","fraud_status":"accept","gross_amount":"${amount}","currency":"${currency}","signature_key":"${signature}"}'
  refund:
    - body: '{"merchant_id":"${merchant-id}","transaction_id":"t${id}","order_id":"${order}","transaction_status":"partial_refund","status_code":"200","fraud_status":"accept","gross_amount":"${amount}","currency":"${currency}","refund_amount":"${refund}","refunds":[{"refund_chargeback_id":${refund-minor},"refund_amount":"${refund}"}],"signature_key":"${signature}"}'

mollie:
  currency: EUR
  unit: major
  checkout:
    - body: '{"id":"event_${event}","type":"payment.paid","entityId":"tr_${id}","_embedded":{"entity":{"id":"tr_${id}","mode":"live","amount":{"value":"${amount}","currency":"${currency}"},"metadata":{"order_id":"${order}"}}}}'
  refund:
    - body: '{"id":"event_${event}","type":"refund.refunded","entityId":"re_${refund-minor}${id}","_embedded":{"entity":{"id":"re_${refund-minor}${id}","mode":"live","amount":{"value":"${refund}","currency":"${currency}"},"paymentId":"tr_${id}"}}}'
  dispute:
    - body: '{"id":"event_${event}","type":"chargeback.received","entityId":"chb_${id}","_embedded":{"entity":{"id":"chb_${id}","mode":"live","amount":{"value":"${rest}","currency":"${currency}"},"paymentId":"tr_${id}"}}}'

paddle:
  currency: USD
  checkout:
    - body: '{"event_id":"evt_${event}","event_type":"transaction.paid","data":{"id":"txn_${id}","status":"paid","custom_data":{"order_id":"${order}"},"details":{"totals":{"total":"${amount}"}},"currency_code":"${currency}"}}'
  refund:
    - body: '{"event_id":"evt_${event}","event_type":"adjustment.updated","data":{"id":"adj_${refund-minor}${id}","action":"refund","status":"approved","transaction_id":"txn_${id}","totals":{"total":"${refund}"},"currency_code":"${currency}"}}'
  dispute:
    - body: '{"event_id":"evt_${event}","event_type":"adjustment.updated","data":{"id":"adj_${id}","action":"chargeback","status":"approved","transaction_id":"txn_${id}","totals":{"total":"${rest}"},"currency_code":"${currency}"}}'

paypal:
  currency: EUR
  unit: major
  checkout:
    - body: '{"id":"WH-${event}","event_type":"PAYMENT.CAPTURE.COMPLETED","resource":{"id":"C${id}","status":"COMPLETED","amount":{"currency_code":"${currency}","value":"${amount}"},"custom_id":"${order}"}}'
  refund:
    - body: '{"id":"WH-${event}","event_type":"PAYMENT.CAPTURE.REFUNDED","resource":{"id":"R${refund-minor}${id}","status":"COMPLETED","amount":{"currency_code":"${currency}","value":"${refund}"},"links":[{"rel":"up","href":"https://api.paypal.com/v2/payments/captures/C${id}"}]}}'
  dispute:
    - body: '{"id":"WH-${event}","event_type":"PAYMENT.CAPTURE.REVERSED","resource":{"id":"V${id}","status":"COMPLETED","amount":{"currency_code":"${currency}","value":"-${rest}"},"links":[{"rel":"up","href":"https://api.paypal.com/v2/payments/captures/C${id}"}]}}'

paystack:
  currency: NGN
  unit: hundredths
  checkout:
    - body: '{"event":"charge.success","data":{"id":${id},"status":"success","reference":"${order}","amount":${amount},"currency":"${currency}"}}'
  refund:
    - body: '{"event":"refund.processed","data":{"status":"processed","transaction_reference":"${order}","refund_reference":"${refund-minor}${id}","amount":"${refund}","currency":"${currency}"}}'

razorpay:
  currency: INR
  checkout:
    - body: '{"account_id":"${merchant-id}","event":"payment.captured","payload":{"payment":{"entity":{"id":"pay_${id}","amount":${amount},"order_id":"${order}","currency":"${currency}"}}}}'
  refund:
    - body: '{"account_id":"${merchant-id}","event":"refund.processed","payload":{"payment":{"entity":{"id":"pay_${id}","amount":${amount},"order_id":"${order}","currency":"${currency}"}},"refund":{"entity":{"id":"rfnd_${refund-minor}${id}","amount":${refund},"payment_id":"pay_${id}","status":"processed","currency":"${currency}"}}}}'
  dispute:
    - body: '{"account_id":"${merchant-id}","event":"payment.dispute.lost","payload":{"payment":{"entity":{"id":"pay_${id}","amount":${amount},"order_id":"${order}","currency":"${currency}"}},"dispute":{"entity":{"id":"disp_${id}","amount":${rest},"status":"lost","currency":"${currency}"}}}}'

square:
  currency: USD
  checkout:
    - body: '{"merchant_id":"${merchant-id}","event_id":"e${event}","type":"payment.updated","data":{"id":"p${id}","object":{"payment":{"id":"p${id}","amount_money":{"amount":${amount},"currency":"${currency}"},"total_money":{"amount":${amount},"currency":"${currency}"},"status":"COMPLETED","reference_id":"${order}","order_id":"o${id}"}}}}'
  refund:
    - body: '{"merchant_id":"${merchant-id}","event_id":"e${event}","type":"refund.updated","data":{"id":"r${refund-minor}${id}","object":{"refund":{"id":"r${refund-minor}${id}","amount_money":{"amount":${refund},"currency":"${currency}"},"status":"COMPLETED","payment_id":"p${id}"}}}}'
  dispute:
    - body: '{"merchant_id":"${merchant-id}","event_id":"e${event}","type":"dispute.state.updated","data":{"id":"d${id}","object":{"dispute":{"id":"d${id}","amount_money":{"amount":${rest},"currency":"${currency}"},"state":"EVIDENCE_REQUIRED","disputed_payment":{"payment_id":"p${id}"}}}}}'

unionpay:
  currency: CNY
  checkout: [{}]
  refund:
    - body: 'txnType=04&queryId=${refund-minor}${id}&orderId=R${refund-minor}${id}&txnAmt=${refund}&origQryId=${id}'

wechatpay-v2:
  currency: CNY
  checkout: [{}]
  refund:
    - type: refund
      body: '<root><out_trade_no>${order}</out_trade_no><transaction_id>${id}</transaction_id><out_refund_no>R${refund-minor}${id}</out_refund_no><refund_id>${refund-minor}${id}</refund_id><refund_fee>${refund}</refund_fee><total_fee>${amount}</total_fee><refund_status>SUCCESS</refund_status></root>'

wechatpay-v3: &wechatpay-v3
  currency: CNY
  checkout: [{}]
  refund:
    - type: REFUND.SUCCESS
      body: '{"mchid":"${merchant-id}","out_trade_no":"${order}","transaction_id":"${id}","out_refund_no":"R${refund-minor}${id}","refund_id":"${refund-minor}${id}","refund_status":"SUCCESS","amount":{"total":${amount},"refund":${refund},"currency":"${currency}"}}'
wechatpay-v3-sm: *wechatpay-v3
douyinpay: *wechatpay-v3

xendit:
  currency: PHP
  unit: major
  checkout:
    - body: '{"id":"inv${id}","external_id":"${order}","status":"PAID","paid_amount":${amount},"currency":"${currency}","payment_id":"ewc_${id}"}'
  refund:
    - body: '{"event":"refund.succeeded","data":{"id":"rfd-${refund-minor}${id}","payment_id":"ewc_${id}","invoice_id":"inv${id}","amount":${refund},"currency":"${currency}","status":"SUCCEEDED"}}'

airwallex:
  currency: USD
  unit: major
  checkout:
    - body: '{"id":"e${event}","account_id":"${merchant-id}","name":"payment_intent.succeeded","data":{"object":{"id":"int_${id}","merchant_order_id":"${order}","amount":${amount},"currency":"${currency}"}}}'
  refund:
    - body: '{"id":"e${event}","account_id":"${merchant-id}","name":"refund.settled","data":{"object":{"id":"rfd_${refund-minor}${id}","payment_intent_id":"int_${id}","amount":${refund},"currency":"${currency}"}}}'
  dispute:
    - body: '{"id":"e${event}","account_id":"${merchant-id}","name":"payment_dispute.requires_response","data":{"object":{"id":"d${id}","payment_intent_id":"int_${id}","stage":"CHARGEBACK","amount":${rest},"currency":"${currency}"}}}'

antom:
  currency: USD
  checkout:
    - body: '{"notifyType":"PAYMENT_RESULT","result":{"resultStatus":"S"},"paymentRequestId":"${order}","paymentId":"P${id}","paymentAmount":{"value":"${amount}","currency":"${currency}"}}'
  refund:
    - body: '{"notifyType":"REFUND_RESULT","result":{"resultStatus":"S"},"refundStatus":"SUCCESS","refundId":"R${refund-minor}${id}","refundRequestId":"${refund-minor}${id}","refundAmount":{"value":"${refund}","currency":"${currency}"},"metadata":"{\"order_id\":\"${order-in-json}\"}"}'
  dispute:
    - body: '{"paymentRequestId":"${order}","paymentId":"P${id}","disputeId":"D${id}","disputeType":"CHARGEBACK","disputeNotificationType":"DISPUTE_JUDGED","disputeAmount":{"value":"${rest}","currency":"${currency}"},"disputeJudgedResult":"ACCEPT_BY_MERCHANT","disputeJudgedAmount":{"value":"${rest}","currency":"${currency}"}}'

# The currency is the endpoint's.
authorizenet:
  currency: USD
  unit: major
  checkout:
    - body: '{"notificationId":"${event}","eventType":"net.authorize.payment.authcapture.created","payload":{"id":"${id}","responseCode":1,"authAmount":${amount},"invoiceNumber":"${order}"}}'
  refund:
    - body: '{"notificationId":"${event}","eventType":"net.authorize.payment.refund.created","payload":{"id":"${refund-minor}${id}","responseCode":1,"authAmount":${refund},"invoiceNumber":"${order}"}}'

cashfree:
  currency: INR
  unit: major
  checkout:
    - body: '{"type":"PAYMENT_SUCCESS_WEBHOOK","data":{"order":{"order_id":"${order}"},"payment":{"cf_payment_id":"${id}","payment_status":"SUCCESS","payment_amount":${amount},"payment_currency":"${currency}"}}}'
  refund:
    - body: '{"type":"REFUND_STATUS_WEBHOOK","data":{"refund":{"cf_refund_id":"${refund-minor}${id}","cf_payment_id":"${id}","order_id":"${order}","refund_amount":${refund},"refund_currency":"${currency}","refund_status":"SUCCESS"}}}'
  dispute:
    - body: '{"type":"DISPUTE_CLOSED","data":{"dispute":{"dispute_id":"${id}","dispute_type":"CHARGEBACK","dispute_amount":${rest},"dispute_amount_currency":"${currency}","dispute_status":"CHARGEBACK_MERCHANT_LOST"},"order_details":{"order_id":"${order}","cf_payment_id":"${id}"}}}'

redsys:
  currency: EUR
  checkout: [{}]
  refund:
    - body: '{"Ds_Order":"${order}","Ds_MerchantCode":"${merchant-id}","Ds_TransactionType":"3","Ds_Response":"0900","Ds_AuthorisationCode":"${refund-minor}","Ds_Amount":"${refund}","Ds_Currency":"978"}'

shopify:
  currency: USD
  unit: major
  checkout:
    - type: orders/paid
      body: '{"id":${id},"name":"${order}","currency":"${currency}","total_price":"${amount}","financial_status":"paid"}'
    - type: order_transactions/create
      body: '{"id":1${id},"order_id":${id},"kind":"sale","status":"success","amount":"${amount}","currency":"${currency}"}'
  refund:
    - type: order_transactions/create
      body: '{"id":${refund-minor}${id},"order_id":${id},"kind":"refund","status":"success","amount":"${refund}","currency":"${currency}"}'
  dispute:
    - type: disputes/create
      body: '{"id":2${id},"order_id":${id},"type":"chargeback","status":"needs_response","amount":"${rest}","currency":"${currency}"}'

# Effects are identified by their event ids here.
worldpay-access:
  currency: EUR
  checkout:
    - body: '{"eventId":"c${id}","eventDetails":{"classification":"payment","downstreamReference":"${id}","transactionReference":"${order}","type":"sentForSettlement","amount":{"value":${amount},"currencyCode":"${currency}"}}}'
  refund:
    - body: '{"eventId":"r${refund-minor}${id}","eventDetails":{"classification":"payment","downstreamReference":"${id}","transactionReference":"${order}","type":"sentForRefund","amount":{"value":${refund},"currencyCode":"${currency}"}}}'
  dispute:
    - body: '{"eventId":"d${id}","eventDetails":{"classification":"payment","transactionReference":"${order}","type":"chargedBack","amount":{"value":${rest},"currencyCode":"${currency}"}}}'

# The body is the transaction; the signer adds the app and the price.
app-store:
  currency: USD
  checkout:
    - { type: ONE_TIME_CHARGE, body: '{"transactionId":"${id}","originalTransactionId":"${id}","appAccountToken":"${order}","purchaseDate":${epoch}000}' }
  refund:
    - { type: REFUND, body: '{"transactionId":"${id}","originalTransactionId":"${id}","appAccountToken":"${order}","revocationPercentage":${refund-share}}' }

douyin-trade:
  currency: CNY
  checkout:
    - body: '{"version":"3.0","type":"payment","msg":"{\"app_id\":\"${app-id}\",\"out_order_no\":\"${order-in-json}\",\"order_id\":\"motb${id}\",\"status\":\"SUCCESS\",\"total_amount\":${amount},\"event_time\":${epoch}000}"}'
  refund:
    - body: '{"version":"3.0","type":"refund","msg":"{\"app_id\":\"${app-id}\",\"order_id\":\"motb${id}\",\"refund_id\":\"motr${refund-minor}${id}\",\"status\":\"SUCCESS\",\"refund_total_amount\":${refund},\"event_time\":${epoch}000}"}'

wechat-virtual:
  currency: CNY
  checkout:
    - body: '{"Event":"xpay_goods_deliver_notify","OutTradeNo":"${order}","Env":0,"WeChatPayInfo":{"TransactionId":"42${id}","PaidTime":${epoch}},"GoodsInfo":{"Quantity":1,"ActualPrice":${amount}}}'
  refund:
    - body: '{"Event":"xpay_refund_notify","MchOrderId":"${order}","WxRefundId":"${refund-minor}${id}","RefundFee":${refund},"RetCode":0,"RefundSuccTimestamp":${epoch}}'
