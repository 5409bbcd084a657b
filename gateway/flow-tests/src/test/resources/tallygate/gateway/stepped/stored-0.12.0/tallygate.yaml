endpoints:
  - { name: shop, provider: stripe, secrets: [SECRET], environment: live, opened: 2026-12-01, route: to-orders }
  - { name: app, provider: stripe, secrets: [SECRET], environment: live, opened: 2026-12-01, route: to-app }
  - { name: club, provider: stripe, secrets: [SECRET], environment: live, opened: 2026-12-01, route: to-points }
  - { name: cart, provider: stripe, secrets: [SECRET], environment: live, opened: 2026-12-01, route: to-checkout }
  - name: alipay
    provider: alipay
    public-key: "MIIBIjANBgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAja+bgRXZk2jJHNc10wTpcQKpVfwZk/G7JAqZRW0IIgoMr+VeMzQfKPfEVEch7d38q0wqiIp5hofDgYc8kOJqBNSXFD9l8O+AfC5ruwrLO9jW54mEUSnJdc51dMaonGS9YdGiojpCEHmu+0EMt39Dlgtupiwdwptqd59V1L8KzoDP1XxIqRH/HJl8kz03a40P2TR5SbFQhSWRbMhLUsWbvP0sMc4eQ0BB4xPjYproVgIpjHDAOHBYG2Jsc0Z9l7jhonnOxnGVKW9vRwa3+Di8uF6mxIgsXZGzfxNsFFFGY/7xFgg2wF1ULfPzLKWsyyqWO/tiKlvz4ZZkvctl8atkJwIDAQAB"
    environment: live
    opened: 2026-12-01
    route: to-plugin
    additional-routes: [to-books]
routes:
  to-orders:
    handler: { kind: http, url: RECEIVER/orders, secret: SECRET }
    retry: { schedule: [10s, 10s, 10s, 6h, 6h], jitter: 0% }
  to-app: { handler: { kind: http, url: RECEIVER/app, secret: SECRET } }
  to-points:
    poison: 2
    handler: { kind: local, class: tallygate.gateway.stepped.StoredReleaseTest$Points, settings: { rate: "10" } }
  to-checkout: { handler: { kind: saga, saga: checkout } }
  to-plugin: { handler: { kind: http, url: RECEIVER/plugin, format: original } }
  to-books: { events: ["effect:*"], handler: { kind: http, url: RECEIVER/books, secret: SECRET } }
statements:
  shop: { format: stripe, recover: never }
  alipay: { format: alipay, recover: statement }
sagas:
  participants: { shop: { url: RECEIVER/saga, secret: SECRET } }
  definitions:
    checkout:
      steps:
        - { name: stock, participant: shop, action: /freeze, compensation: /unfreeze }
        - { name: pay, await-payment: { within: 2h, amount: /payload/amountMinor, currency: /payload/currency } }
        - { name: ship, participant: shop, action: /ship, pivot: true }
privacy: { keys: [{ id: first, key: "YSB0ZXN0IGtleSB0aGF0IHByb3RlY3RzIG5vdGhpbmc=" }] }
alerts: { channels: [{ name: ops, kind: webhook, url: RECEIVER/alerts, severity: warning }] }
