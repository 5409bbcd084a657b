# Each provider's payment of 90.00, and the events in which a dispute takes and returns it. Values are invented.
# STEP is the event's number, ROUND 1 or 2, and TIME and SECONDS the event's time. "unknown" is an outcome that no source names.
stripe:
  paid: '{"id":"e0","type":"payment_intent.succeeded","data":{"object":{"id":"pi_1","amount_received":9000,"metadata":{"order_id":"A-7"},"currency":"eur"}}}'
  body: '{"id":"eSTEP","created":SECONDS,"type":"charge.dispute.WORD","data":{"object":{"id":"du_1","status":"won","amount":9000,"payment_intent":"pi_1","currency":"eur"}}}'
  words: { taken: funds_withdrawn, returned: funds_reinstated, unknown: funds_shared }
paypal:
  paid: '{"id":"e0","event_type":"PAYMENT.CAPTURE.COMPLETED","resource":{"id":"C1","custom_id":"A-7","amount":{"currency_code":"EUR","value":"90.00"}}}'
  taken: '{"id":"eSTEP","create_time":"TIME","event_type":"PAYMENT.CAPTURE.REVERSED","resource":{"id":"RROUND","capture_id":"C1","amount":{"currency_code":"EUR","value":"90.00"}}}'
  body: '{"id":"eSTEP","create_time":"TIME","event_type":"CUSTOMER.DISPUTE.RESOLVED","resource":{"dispute_id":"D1","disputed_transactions":[{"seller_transaction_id":"C1"}],"dispute_outcome":{"outcome_code":"WORD"},"dispute_amount":{"currency_code":"EUR","value":"90.00"}}}'
  words: { returned: RESOLVED_SELLER_FAVOUR, returned-again: DENIED, unknown: SHARED }
paypal-ipn:
  paid: 'mc_currency=EUR&txn_id=T0&payment_status=Completed&mc_gross=90.00&invoice=A-7'
  body: 'mc_currency=EUR&txn_id=TSTEP&parent_txn_id=T0&payment_status=WORD90.00'
  words: { taken: Reversed&mc_gross=-, returned: Canceled_Reversal&mc_gross=, unknown: Shared&mc_gross= }
# Adyen sends each event code once for a dispute's reference, so a further chargeback that is returned has a reference of its own.
adyen:
  paid: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"eventCode":"CAPTURE","pspReference":"C1","originalReference":"P1","merchantReference":"A-7","amount":{"currency":"EUR","value":9000},"success":"true"}}]}'
  body: '{"live":"true","notificationItems":[{"NotificationRequestItem":{"eventCode":"WORD","eventDate":"TIME","pspReference":"DROUND","originalReference":"P1","merchantReference":"A-7","amount":{"currency":"EUR","value":9000},"success":"true"}}]}'
  words: { taken: CHARGEBACK, returned: CHARGEBACK_REVERSED, unknown: PREARBITRATION_SHARED }
airwallex:
  paid: '{"id":"e0","name":"payment_intent.succeeded","data":{"object":{"id":"int_1","merchant_order_id":"A-7","amount":90,"currency":"EUR"}}}'
  body: '{"id":"eSTEP","created_at":"TIME","name":"payment_dispute.WORD","data":{"object":{"id":"d1","payment_intent_id":"int_1","stage":"CHARGEBACK","amount":90,"currency":"EUR"}}}'
  words: { taken: requires_response, returned: won, unknown: shared }
antom:
  paid: '{"notifyType":"PAYMENT_RESULT","result":{"resultStatus":"S"},"paymentRequestId":"A-7","paymentId":"P1","paymentAmount":{"value":"9000","currency":"EUR"}}'
  body: '{"paymentRequestId":"A-7","paymentId":"P1","disputeId":"D1","disputeType":"CHARGEBACK","disputeNotificationType":"DISPUTE_JUDGED","disputeJudgedTime":"TIME","disputeJudgedResult":"WORD","disputeAmount":{"value":"9000","currency":"EUR"}}'
  words: { taken: ACCEPT_BY_MERCHANT, returned: ACCEPT_BY_CUSTOMER, unknown: SHARED }
braintree:
  paid: '<notification><kind>transaction_settled</kind><timestamp>2026-06-01T08:00:00Z</timestamp><subject><transaction><id>s1</id><type>sale</type><amount>90.00</amount><currency-iso-code>USD</currency-iso-code><order-id>A-7</order-id></transaction></subject></notification>'
  body: '<notification><kind>dispute_WORD</kind><timestamp>TIME</timestamp><subject><dispute><id>d1</id><kind>chargeback</kind><amount>90.00</amount><currency-iso-code>USD</currency-iso-code><transaction><id>s1</id></transaction></dispute></subject></notification>'
  words: { taken: opened, returned: won, unknown: shared }
cashfree:
  paid: '{"type":"PAYMENT_SUCCESS_WEBHOOK","data":{"order":{"order_id":"A-7"},"payment":{"cf_payment_id":8,"payment_status":"SUCCESS","payment_amount":90,"payment_currency":"INR"}}}'
  body: '{"type":"DISPUTE_CLOSED","event_time":"TIME","data":{"dispute":{"dispute_id":41,"dispute_type":"CHARGEBACK","dispute_amount":90,"updated_at":"TIME","dispute_status":"CHARGEBACK_MERCHANT_WORD"},"order_details":{"order_id":"A-7","cf_payment_id":8}}}'
  words: { taken: LOST, returned: WON, unknown: SHARED }
checkout-com:
  paid: '{"id":"e0","type":"payment_captured","data":{"id":"pay_1","action_id":"act_1","reference":"A-7","amount":9000,"currency":"EUR"}}'
  body: '{"id":"eSTEP","created_on":"TIME","type":"dispute_WORD","data":{"id":"dsp_1","payment_id":"pay_1","amount":9000,"currency":"EUR"}}'
  words: { taken: received, returned: won, taken-again: arbitration_lost, unknown: shared }
gocardless:
  api: { amount: 9000, currency: GBP }
  paid: '{"events":[{"id":"EV0","created_at":"2026-06-01T08:00:00.000Z","resource_type":"payments","action":"confirmed","links":{"payment":"PM1"},"resource_metadata":{"order_id":"A-7"}}]}'
  body: '{"events":[{"id":"EVSTEP","created_at":"TIME","resource_type":"payments","action":"WORD","links":{"payment":"PM1"},"resource_metadata":{"order_id":"A-7"}}]}'
  words: { taken: charged_back, returned: chargeback_cancelled, unknown: chargeback_shared }
mollie:
  paid: '{"id":"e0","type":"payment.paid","entityId":"tr_1","_embedded":{"entity":{"id":"tr_1","mode":"live","amount":{"value":"90.00","currency":"EUR"},"metadata":{"order_id":"A-7"}}}}'
  body: '{"id":"eSTEP","createdAt":"TIME","type":"chargeback.WORD","entityId":"chb_1","_embedded":{"entity":{"id":"chb_1","mode":"live","amount":{"value":"90.00","currency":"EUR"},"paymentId":"tr_1"}}}'
  words: { taken: received, returned: reversed, unknown: shared }
paddle:
  paid: '{"event_id":"e0","event_type":"transaction.paid","data":{"id":"txn_1","status":"paid","custom_data":{"order_id":"A-7"},"details":{"totals":{"total":"9000"}},"currency_code":"USD"}}'
  body: '{"event_id":"eSTEP","occurred_at":"TIME","event_type":"adjustment.created","data":{"id":"adj_STEP","action":"WORD","status":"approved","transaction_id":"txn_1","totals":{"total":"9000"},"currency_code":"USD"}}'
  words: { taken: chargeback, returned: chargeback_reverse, unknown: chargeback_shared }
razorpay:
  headers: { x-razorpay-event-id: eSTEP }
  endpoint: { order-field: order.entity.receipt }
  paid: '{"event":"order.paid","payload":{"payment":{"entity":{"id":"pay_1","amount":9000,"currency":"INR"}},"order":{"entity":{"id":"order_1","receipt":"A-7"}}}}'
  body: '{"event":"payment.dispute.WORD","created_at":SECONDS,"payload":{"payment":{"entity":{"id":"pay_1","amount":9000,"currency":"INR"}},"dispute":{"entity":{"id":"disp_1","amount":9000,"currency":"INR"}}}}'
  words: { taken: lost, returned: won, unknown: shared }
shopify:
  headers: { X-Shopify-Webhook-Id: wSTEP, X-Shopify-Triggered-At: TIME, X-Shopify-Topic: disputes/update }
  paid-headers: { X-Shopify-Webhook-Id: w0, X-Shopify-Topic: order_transactions/create }
  paid: '{"id":2,"order_id":"A-7","kind":"sale","status":"success","amount":"90.00","currency":"USD"}'
  body: '{"id":5,"order_id":"A-7","type":"chargeback","status":"WORD","amount":"90.00","currency":"USD"}'
  words: { taken: needs_response, returned: won, taken-again: lost, unknown: shared }
square:
  paid: '{"event_id":"e0","type":"payment.updated","data":{"id":"p1","object":{"payment":{"id":"p1","amount_money":{"amount":9000,"currency":"USD"},"total_money":{"amount":9000,"currency":"USD"},"status":"COMPLETED","reference_id":"A-7"}}}}'
  body: '{"event_id":"eSTEP","created_at":"TIME","type":"dispute.state.updated","data":{"id":"d1","object":{"dispute":{"id":"d1","amount_money":{"amount":9000,"currency":"USD"},"state":"WORD","disputed_payment":{"payment_id":"p1"}}}}}'
  words: { taken: EVIDENCE_REQUIRED, returned: WON, taken-again: LOST, unknown: SHARED }
