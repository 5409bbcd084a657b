# The gateways' configuration in compose.yaml; the same for both. In a new installation, secrets/gateway/privacy.env sets privacy.keys.
server:
  callbacks:
    bind: 0.0.0.0:8080
    proxy-protocol: optional                   # lets sign --send in; only trusted proxies may name a client
    trusted-proxies: [172.30.1.0/24]           # network front: HAProxy
  management: { bind: "0.0.0.0:8081" }         # reachable from the Compose networks; published on 127.0.0.1 only

database:
  url: jdbc:mysql://mariadb:3306/tallygate
  username: tallygate
  password: ${file:/run/secrets/db-password}

data-dir: /data

endpoints:
  - name: shop-stripe                          # register https://YOUR-HOST/callbacks/shop-stripe
    provider: stripe
    secrets: ["${file:/run/secrets/stripe-secret}"]
    environment: test                          # delivers the trial's sample payments; remove it for real ones
    route: orders

routes:
  orders:
    handler:
      kind: http
      url: http://trial-receiver:9000/          # replace with your service
      timeout: 5s
      secret: ${file:/run/secrets/orders-secret}
