# Two gateways, MariaDB, HAProxy, Prometheus and Grafana on one machine, for evaluation and as a template.
#
#   1. mkdir -p secrets tls
#      for s in db-root db-password stripe-secret grafana-admin; do openssl rand -hex 24 > secrets/$s; done
#      printf 'whsec_%s' "$(openssl rand -base64 24)" > secrets/orders-secret
#      put the provider's real secret into secrets/stripe-secret; put certificate and key in one file: tls/server.pem
#   2. chmod 0444 secrets/* tls/server.pem   (the folder itself 0700: containers read them as other users)
#   3. docker compose up -d --wait
#   4. docker compose logs gateway-1 | grep -i password      the one-time password of the console
#
# Rolling update: docker compose up -d --no-deps --wait gateway-1, then the same for gateway-2.

name: tallygate

# Docker does not rotate logs by default.
x-logging: &logging
  driver: json-file
  options: { max-size: 50m, max-file: "5" }

x-gateway: &gateway
  image: ${TALLYGATE_IMAGE:-tallygate:0.7.0}
  build: ../../..
  user: "10001:10001"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  init: false
  restart: unless-stopped
  logging: *logging
  stop_signal: SIGTERM
  # drain.delay (5s) + 2 x drain.wait (10s) + 20s
  stop_grace_period: 45s
  mem_limit: 1g
  pids_limit: 4096
  ulimits:
    nofile: 65536
  configs:
    - source: tallygate
      target: /etc/tallygate/tallygate.yaml
  secrets: [db-password, stripe-secret, orders-secret]
  tmpfs: ["/tmp:size=16m"]
  networks: [front, back, watch]
  depends_on:
    mariadb:
      condition: service_healthy

services:
  gateway-1:
    <<: *gateway
    hostname: gateway-1
    volumes: ["gateway-1:/data"]
    # console and API, on this machine only
    ports: ["127.0.0.1:8081:8081"]

  gateway-2:
    <<: *gateway
    hostname: gateway-2
    volumes: ["gateway-2:/data"]

  mariadb:
    image: mariadb:11.4
    restart: unless-stopped
    logging: *logging
    # Allow a clean shutdown; crash recovery takes longer.
    stop_grace_period: 120s
    environment:
      MARIADB_ROOT_PASSWORD_FILE: /run/secrets/db-root
      MARIADB_DATABASE: tallygate
      MARIADB_USER: tallygate
      MARIADB_PASSWORD_FILE: /run/secrets/db-password
    secrets: [db-root, db-password]
    configs:
      - source: mariadb
        target: /etc/mysql/conf.d/tallygate.cnf
    volumes: ["mariadb:/var/lib/mysql"]
    networks: [back]
    healthcheck:
      test: ["CMD", "healthcheck.sh", "--connect", "--innodb_initialized"]
      interval: 5s
      timeout: 3s
      retries: 20
      start_period: 60s

  haproxy:
    image: haproxy:3.0
    restart: unless-stopped
    logging: *logging
    stop_signal: SIGUSR1
    stop_grace_period: 30s
    ports: ["443:8443"]
    environment:
      TALLYGATE_FIGURES: ":8404"
    configs:
      - source: haproxy
        target: /usr/local/etc/haproxy/haproxy.cfg
    secrets:
      - source: tls
        target: /etc/haproxy/tls/server.pem
    networks: [front, watch]
    depends_on: [gateway-1, gateway-2]

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    logging: *logging
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
      - source: alerts
        target: /etc/prometheus/alerts.yaml
    # The image's default arguments, plus exemplar storage to link latencies to traces.
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=exemplar-storage
    volumes: ["prometheus:/prometheus"]
    ports: ["127.0.0.1:9090:9090"]
    networks: [watch]

  grafana:
    image: grafana/grafana:12.1.1
    restart: unless-stopped
    logging: *logging
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-admin
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    secrets: [grafana-admin]
    volumes:
      - ../grafana/provisioning:/etc/grafana/provisioning:ro
      - ../grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    ports: ["127.0.0.1:3000:3000"]
    networks: [watch]

networks:
  front: { ipam: { config: [{ subnet: 172.30.1.0/24 }] } }
  back: {}
  watch: {}

volumes:
  gateway-1: {}
  gateway-2: {}
  mariadb: {}
  prometheus: {}
  grafana: {}

configs:
  tallygate: { file: ./tallygate.yaml }
  mariadb: { file: ./mariadb.cnf }
  haproxy: { file: ../haproxy/haproxy.cfg }
  prometheus: { file: ../prometheus/prometheus.yml }
  alerts: { file: ../prometheus/alerts.yaml }

secrets:
  db-root: { file: ./secrets/db-root }
  db-password: { file: ./secrets/db-password }
  stripe-secret: { file: ./secrets/stripe-secret }
  orders-secret: { file: ./secrets/orders-secret }
  grafana-admin: { file: ./secrets/grafana-admin }
  tls: { file: ./tls/server.pem }
