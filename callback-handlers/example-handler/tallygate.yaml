# Both handlers on the embedded database. It replaces the file that init wrote: see config/docs/en/handlers.md.
server:
  callbacks: { bind: "127.0.0.1:8080" }
  management: { bind: "127.0.0.1:8081", approvals: "off" }
data-dir: tallygate-data

endpoints:
  - name: stripe
    provider: stripe
    environment: test
    secrets: "${file:secrets/stripe.secrets}"
    route: stripe
    additional-routes: [notifications]

routes:
  stripe:
    handler:
      kind: local
      class: com.example.PaidOrders
      database: {}  # in production: url, username and password of the database of your orders
      settings: { minor-units-per-point: "10" }
    # Also compare each order's balance in that database with the ledger:
    # probe: { balance-sql: "SELECT net_minor FROM orders WHERE order_no = ?" }
  notifications:
    events: ["effect:*"]
    handler: { kind: local, class: com.example.Notifications }
