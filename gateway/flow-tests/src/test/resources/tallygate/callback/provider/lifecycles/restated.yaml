# Events that repeat a movement, beside those that bring its news. Payloads are in the provider's format, cut down; values are invented and expectations model-labelled.
- name: refund updates and a lost dispute
  provider: stripe
  net: {"A-7": 0}
  steps:
    - body: '{"id":"e1","type":"payment_intent.succeeded","data":{"object":{"id":"pi_1","amount_received":9000,"metadata":{"order_id":"A-7"},"currency":"eur"}}}'
      expect: "paid:pi_1 9000"
    - body: '{"id":"e2","type":"refund.updated","data":{"object":{"id":"re_1","object":"refund","created":1772359200,"amount":3000,"status":"succeeded","payment_intent":"pi_1","currency":"eur"},"previous_attributes":{"status":"pending"}}}'
      expect: "refunded:re_1 3000"
    - body: '{"id":"e3","type":"refund.updated","data":{"object":{"id":"re_1","object":"refund","created":1772359200,"amount":3000,"status":"succeeded","payment_intent":"pi_1","currency":"eur"},"previous_attributes":{"destination_details":{}}}}'
      expect: "refunded:re_1 3000 restates 2026-03-01T10:00:00Z"
    - body: '{"id":"e4","type":"charge.dispute.funds_withdrawn","data":{"object":{"id":"du_1","created":1772359200,"amount":6000,"payment_intent":"pi_1","currency":"eur"}}}'
      expect: "charged-back:du_1 6000"
    - body: '{"id":"e5","type":"charge.dispute.closed","data":{"object":{"status":"lost","id":"du_1","created":1772359200,"amount":6000,"payment_intent":"pi_1","currency":"eur"}}}'
      expect: "reported 6000 restates 2026-03-01T10:00:00Z"

- name: a refunded payment and a lost dispute
  provider: square
  net: {"A-7": 6000}
  steps:
    - body: '{"event_id":"e6","type":"payment.updated","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":9000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z"}}}}'
      expect: "paid:p1 9000"
    - body: '{"event_id":"e7","type":"payment.updated","data":{"id":"p1","object":{"payment":{"refund_ids":["r1"],"id":"p1","amount_money":{"amount":9000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z"}}}}'
      expect: "paid:p1 9000 restates 2026-03-01T10:00:00Z"
    - body: '{"event_id":"e8","type":"refund.updated","data":{"id":"r1","object":{"refund":{"id":"r1","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","payment_id":"p1","created_at":"2026-03-01T10:00:00Z"}}}}'
      expect: "refunded:r1 1000"
    - body: '{"event_id":"e9","type":"dispute.state.updated","data":{"id":"d1","object":{"dispute":{"state":"EVIDENCE_REQUIRED","id":"d1","amount_money":{"amount":2000,"currency":"USD"},"disputed_payment":{"payment_id":"p1"},"created_at":"2026-03-01T10:00:00Z"}}}}'
      expect: "charged-back:d1 2000"
    - body: '{"event_id":"e10","type":"dispute.state.updated","data":{"id":"d1","object":{"dispute":{"state":"LOST","id":"d1","amount_money":{"amount":2000,"currency":"USD"},"disputed_payment":{"payment_id":"p1"},"created_at":"2026-03-01T10:00:00Z"}}}}'
      expect: "charged-back:d1 2000 restates 2026-03-01T10:00:00Z"

- name: later states of a dispute
  provider: braintree
  net: {"A-7": -2000}
  steps:
    - body: '<notification><timestamp>2026-04-01T10:00:00Z</timestamp><kind>dispute_opened</kind><subject><dispute><id>d1</id><amount-disputed>20.00</amount-disputed><currency-iso-code>EUR</currency-iso-code><kind>chargeback</kind><created-at>2026-03-01T10:00:00Z</created-at><transaction><id>t1</id><order-id>A-7</order-id></transaction></dispute></subject></notification>'
      expect: "charged-back:d1 2000"
    - body: '<notification><timestamp>2026-04-01T10:00:00Z</timestamp><kind>dispute_lost</kind><subject><dispute><id>d1</id><amount-disputed>20.00</amount-disputed><currency-iso-code>EUR</currency-iso-code><kind>chargeback</kind><created-at>2026-03-01T10:00:00Z</created-at><transaction><id>t1</id><order-id>A-7</order-id></transaction></dispute></subject></notification>'
      expect: "charged-back:d1 2000 restates 2026-03-01T10:00:00Z"
    - body: '<notification><timestamp>2026-04-01T10:00:00Z</timestamp><kind>dispute_accepted</kind><subject><dispute><id>d1</id><amount-disputed>20.00</amount-disputed><currency-iso-code>EUR</currency-iso-code><kind>chargeback</kind><created-at>2026-03-01T10:00:00Z</created-at><transaction><id>t1</id><order-id>A-7</order-id></transaction></dispute></subject></notification>'
      expect: "charged-back:d1 2000 restates 2026-03-01T10:00:00Z"
    - body: '<notification><timestamp>2026-04-01T10:00:00Z</timestamp><kind>dispute_expired</kind><subject><dispute><id>d1</id><amount-disputed>20.00</amount-disputed><currency-iso-code>EUR</currency-iso-code><kind>chargeback</kind><created-at>2026-03-01T10:00:00Z</created-at><transaction><id>t1</id><order-id>A-7</order-id></transaction></dispute></subject></notification>'
      expect: "charged-back:d1 2000 restates 2026-03-01T10:00:00Z"

- name: a trade that finishes after its refund period
  provider: alipay
  net: {"A-7": 9000}
  steps:
    - body: 'notify_id=e11&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_SUCCESS&gmt_payment=2026-03-01+18:00:00'
      expect: "paid:T1 9000"
    - body: 'notify_id=e12&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_FINISHED&gmt_payment=2026-03-01+18:00:00&gmt_close=2026-06-01+18:00:00'
      expect: "paid:T1 9000 restates 2026-03-01T10:00:00Z"

- name: a trade that finishes at once
  provider: alipay
  net: {"A-7": 9000}
  steps:
    - body: 'notify_id=e13&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_FINISHED&gmt_payment=2026-03-01+18:00:00&gmt_close=2026-03-01+18:00:00&notify_time=2026-03-02+18:20:00'
      expect: "paid:T1 9000"

- name: a partly refunded trade that finishes
  provider: alipay
  net: {"A-7": 8000}
  steps:
    - body: 'notify_id=e14&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_SUCCESS&gmt_payment=2026-02-20+10:00:00'
      expect: "paid:T1 9000"
    - body: 'notify_id=e15&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_SUCCESS&gmt_payment=2026-02-20+10:00:00&refund_fee=10.00&gmt_refund=2026-03-01+18:00:00&out_biz_no=R1'
      expect: "refunded:T1:R1 1000"
    - body: 'notify_id=e16&notify_type=trade_status_sync&trade_no=T1&out_trade_no=A-7&total_amount=90.00&trade_status=TRADE_FINISHED&gmt_payment=2026-02-20+10:00:00&refund_fee=10.00&gmt_refund=2026-03-01+18:00:00&gmt_close=2026-06-01+18:00:00'
      expect: "refunded:T1:2026-03-01 18:00:00 1000 restates 2026-03-01T10:00:00Z"

- name: later states of a dispute
  provider: airwallex
  net: {"A-7": -1000}
  steps:
    - body: '{"id":"e17","name":"payment_dispute.requires_response","data":{"object":{"id":"d1","merchant_order_id":"A-7","payment_intent_id":"int_1","stage":"CHARGEBACK","amount":10,"currency":"EUR","created_at":"2026-03-01T10:00:00+0000"}}}'
      expect: "charged-back:d1 1000"
    - body: '{"id":"e18","name":"payment_dispute.requires_response","data":{"object":{"id":"d1","merchant_order_id":"A-7","payment_intent_id":"int_1","stage":"PRE_ARBITRATION","amount":10,"currency":"EUR","created_at":"2026-03-01T10:00:00+0000"}}}'
      expect: "charged-back:d1 1000 restates 2026-03-01T10:00:00Z"
    - body: '{"id":"e19","name":"payment_dispute.lost","data":{"object":{"id":"d1","merchant_order_id":"A-7","payment_intent_id":"int_1","stage":"CHARGEBACK","amount":10,"currency":"EUR","created_at":"2026-03-01T10:00:00+0000"}}}'
      expect: "charged-back:d1 1000 restates 2026-03-01T10:00:00Z"

- name: a lost dispute
  provider: checkout-com
  net: {"A-7": -6000}
  steps:
    - body: '{"id":"e20","type":"dispute_evidence_required","data":{"id":"dsp_1","payment_id":"pay_1","payment_reference":"A-7","amount":6000,"currency":"EUR","date":"2026-03-01T10:00:00Z"}}'
      expect: "charged-back:dsp_1 6000"
    - body: '{"id":"e21","type":"dispute_lost","data":{"id":"dsp_1","payment_id":"pay_1","payment_reference":"A-7","amount":6000,"currency":"EUR","date":"2026-03-01T10:00:00Z"}}'
      expect: "charged-back:dsp_1 6000 restates 2026-03-01T10:00:00Z"

- name: later states of a dispute
  provider: shopify
  net: {"7": -2000}
  steps:
    - body: '{"id":5,"order_id":7,"type":"chargeback","status":"needs_response","amount":"20.00","currency":"EUR","initiated_at":"2026-03-01T05:00:00-05:00"}'
      headers: {"X-Shopify-Webhook-Id": "e22", "X-Shopify-Topic": "disputes/update"}
      expect: "charged-back:5 2000"
    - body: '{"id":5,"order_id":7,"type":"chargeback","status":"lost","amount":"20.00","currency":"EUR","initiated_at":"2026-03-01T05:00:00-05:00"}'
      headers: {"X-Shopify-Webhook-Id": "e23", "X-Shopify-Topic": "disputes/update"}
      expect: "charged-back:5 2000 restates 2026-03-01T10:00:00Z"

- name: a settled invoice
  provider: xendit
  endpoint: {"trust-unsigned-fields": "true"}
  net: {"A-7": 9000}
  steps:
    - body: '{"id":"i1","external_id":"A-7","status":"PAID","amount":90,"paid_amount":90,"currency":"PHP","paid_at":"2026-03-01T10:00:00Z"}'
      expect: "paid:i1 9000"
    - body: '{"id":"i1","external_id":"A-7","status":"SETTLED","amount":90,"paid_amount":90,"currency":"PHP","paid_at":"2026-03-01T10:00:00Z"}'
      expect: "paid:i1 9000 restates 2026-03-01T10:00:00Z"

- name: a settled card payment and a confirmed refund
  provider: midtrans
  endpoint: {"trust-unsigned-fields": "true"}
  net: {"A-7": 8000}
  steps:
    - body: '{"transaction_id":"t1","order_id":"A-7","transaction_status":"capture","status_code":"200","payment_type":"credit_card","gross_amount":"90.00","currency":"IDR","transaction_time":"2026-03-01 17:00:00"}'
      expect: "paid:t1 9000"
    - body: '{"transaction_id":"t1","order_id":"A-7","transaction_status":"settlement","status_code":"200","payment_type":"credit_card","gross_amount":"90.00","currency":"IDR","transaction_time":"2026-03-01 17:00:00"}'
      expect: "paid:t1 9000 restates 2026-03-01T10:00:00Z"
    - body: '{"transaction_id":"t1","order_id":"A-7","transaction_status":"partial_refund","status_code":"200","payment_type":"credit_card","gross_amount":"90.00","currency":"IDR","transaction_time":"2026-03-01 17:00:00","refunds":[{"refund_chargeback_id":1,"refund_amount":"10.00","created_at":"2026-03-01 17:00:00"}]}'
      expect: "refunded:t1:1 1000"
    - body: '{"transaction_id":"t1","order_id":"A-7","transaction_status":"partial_refund","status_code":"200","payment_type":"credit_card","gross_amount":"90.00","currency":"IDR","transaction_time":"2026-03-01 17:00:00","refunds":[{"refund_chargeback_id":1,"refund_amount":"10.00","created_at":"2026-03-01 17:00:00","bank_confirmed_at":"2026-03-04 09:00:00"}]}'
      expect: "refunded:t1:1 1000 restates 2026-03-01T10:00:00Z"

- name: updated adjustments
  provider: paddle
  net: {"A-7": 7000}
  steps:
    - body: '{"event_id":"e24","event_type":"transaction.completed","data":{"id":"txn_1","status":"completed","custom_data":{"order_id":"A-7"},"details":{"totals":{"total":"9000"}},"currency_code":"USD"}}'
      expect: "paid:txn_1 9000"
    - body: '{"event_id":"e25","event_type":"adjustment.updated","data":{"id":"adj_1","action":"refund","status":"approved","transaction_id":"txn_1","totals":{"total":"1000"},"currency_code":"USD","created_at":"2026-03-01T10:00:00Z"}}'
      expect: "refunded:adj_1 1000"
    - body: '{"event_id":"c26","event_type":"adjustment.created","data":{"id":"adj_2","action":"chargeback","status":"approved","transaction_id":"txn_1","totals":{"total":"1000"},"currency_code":"USD","created_at":"2026-03-01T10:00:00Z"}}'
      expect: "charged-back:adj_2 1000"
    - body: '{"event_id":"e26","event_type":"adjustment.updated","data":{"id":"adj_2","action":"chargeback","status":"approved","transaction_id":"txn_1","totals":{"total":"1000"},"currency_code":"USD","created_at":"2026-03-01T10:00:00Z"}}'
      expect: "charged-back:adj_2 1000 restates 2026-03-01T10:00:00Z"

- name: an advance that the buyer pays back
  provider: wechatpay-v3
  net: {"A-7": 800}
  steps:
    - body: '{"out_trade_no":"A-7","transaction_id":"W1","trade_state":"SUCCESS","success_time":"2026-03-01T18:00:00+08:00","amount":{"total":800}}'
      type: "TRANSACTION.SUCCESS"
      expect: "paid:W1 800"
    - body: '{"out_trade_no":"A-7","transaction_id":"W1","trade_state":"PAY_BACK","success_time":"2026-03-01T18:00:00+08:00","amount":{"total":800}}'
      type: "TRANSACTION.PAY_BACK"
      expect: "none 800 restates 2026-03-01T10:00:00Z"
- name: the capture of a Cash App payment, and a later update
  provider: square
  net: {"A-7": 1000}
  steps:
    - body: '{"event_id":"e1","type":"payment.updated","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","source_type":"WALLET","wallet_details":{"brand":"CASH_APP","status":"CAPTURED"}}}}}'
      expect: "paid:p1 1000"
    - body: '{"event_id":"e2","type":"payment.updated","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","source_type":"WALLET","wallet_details":{"brand":"CASH_APP","status":"CAPTURED"},"processing_fee":[{"type":"INITIAL","effective_at":"2026-03-01T12:00:00Z"}]}}}}'
      expect: "paid:p1 1000 restates 2026-03-01T12:00:00Z"
- name: updates of a card payment, of cash and of a bank debit
  provider: square
  net: {"A-7": 3000}
  steps:
    - body: '{"event_id":"e1","type":"payment.created","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","card_details":{"card_payment_timeline":{"captured_at":"2026-03-02T10:00:00Z"}}}}}}'
      expect: "paid:p1 1000"
    - body: '{"event_id":"e2","type":"payment.updated","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","card_details":{"card_payment_timeline":{"captured_at":"2026-03-02T10:00:00Z"}}}}}}'
      expect: "paid:p1 1000 restates 2026-03-02T10:00:00Z"
    - body: '{"event_id":"e5","type":"payment.created","data":{"id":"p2","object":{"payment":{"id":"p2","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","source_type":"CASH"}}}}'
      expect: "paid:p2 1000"
    - body: '{"event_id":"e3","type":"payment.updated","data":{"id":"p2","object":{"payment":{"id":"p2","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","source_type":"CASH"}}}}'
      expect: "paid:p2 1000 restates 2026-03-01T10:00:00Z"
    - body: '{"event_id":"e4","type":"payment.updated","data":{"id":"p3","object":{"payment":{"id":"p3","amount_money":{"amount":1000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7","created_at":"2026-03-01T10:00:00Z","source_type":"BANK_ACCOUNT"}}}}'
      expect: "paid:p3 1000"
