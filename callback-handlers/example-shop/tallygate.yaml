endpoints:
  - { name: stripe, provider: stripe, secrets: ["${env:STRIPE_WEBHOOK_SECRET}"], route: payments }
routes:
  payments:
    handler: { kind: http, url: "http://127.0.0.1:9000/payments", secret: "${env:TALLYGATE_SECRET}", success-when: { body: "" } }
    probe: { url: "http://127.0.0.1:9000/payments", secret: "${env:TALLYGATE_SECRET}" }
sagas:
  participants:
    shop: { url: "http://127.0.0.1:9000/saga", secret: "${env:TALLYGATE_SECRET}" }
  definitions:
    order-create:
      steps:
        - { name: order, participant: shop, action: /order, compensation: /order/undo, input: [currency=/payload/currency] }
        - { name: stock, participant: shop, action: /stock, compensation: /stock/undo, input: [goods=/payload/goods, quantity=/payload/quantity] }
        - { name: coupon, participant: shop, action: /coupon, compensation: /coupon/undo, input: [code=/payload/coupon] }
        - name: payment
          participant: shop
          action: /payment
          compensation: /payment/undo
          input: [customer=/payload/customer, amountMinor=/payload/amountMinor]
