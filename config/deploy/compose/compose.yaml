# Two gateways, MariaDB, HAProxy, Prometheus and Grafana on one machine. For a trial:
#
#   sh setup.sh && docker compose up -d --wait
#
# docs/en/docker.md continues from there, and docs/en/go-live.md leads to production. setup.sh then sets the variables below in .env.
# Whatever can be reloaded is mounted as a folder: a mounted file keeps its old content when an editor replaces it.

name: tallygate

# Docker does not rotate logs by default.
x-logging: &logging
  driver: json-file
  options: { max-size: 50m, max-file: "5" }

x-gateway: &gateway
  image: ${TALLYGATE_IMAGE:-tallygate:0.13.0}
  # An image of this name in a registry would be a stranger's. setup.sh and update.sh pull your own.
  pull_policy: never
  # Names the trial's payload key. Production's is in its configuration.
  env_file: [{ path: "${TALLYGATE_CONFIG_FOLDER:-./secrets/gateway}/privacy.env", required: false }]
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
  # Readiness, so that --wait returns only when the node takes webhooks. In the last three seconds HAProxy notices it too.
  healthcheck:
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/8081
        && printf 'GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
        && head -n 1 <&3 | grep ' 200 ' && sleep 3
    interval: 5s
    timeout: 10s
    retries: 3
    start_period: 5m
  tmpfs: ["/tmp:size=16m"]
  # They share only front with HAProxy. Over a second network, HAProxy could come from an address that they do not trust.
  networks: [front, back]
  depends_on:
    mariadb:
      condition: service_healthy

services:
  gateway-1:
    <<: *gateway
    hostname: gateway-1
    # While you have an image of your own, this names no file, so that a build fails instead of replacing it.
    build: &build { context: ../../.., dockerfile: "Dockerfile${TALLYGATE_IMAGE:+-is-not-built-over-your-TALLYGATE_IMAGE}" }
    volumes:
      - gateway-1:/data
      - &config ${TALLYGATE_CONFIG_FOLDER:-./config}:/etc/tallygate:ro
      - &secrets { type: bind, source: ./secrets/gateway, target: /run/secrets, read_only: true, bind: { create_host_path: false } }
      - &jars ./secrets/ext:/opt/tallygate/lib/mounted:ro
    # console and API, on this machine only
    ports: ["127.0.0.1:8081:8081"]

  gateway-2:
    <<: *gateway
    hostname: gateway-2
    volumes:
      - gateway-2:/data
      - *config
      - *secrets
      - *jars

  # The scripts run their commands here, so that docker compose exec gateway-1 never enters one of their containers.
  tools:
    <<: *gateway
    profiles: [tools]
    build: *build
    restart: "no"
    volumes: [/data, *config, *secrets, *jars]
    networks: [back]

  mariadb: &mariadb
    image: mariadb:11.4
    scale: ${MARIADB_SERVERS:-1}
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
      # Nothing reads it here. In a second folder without .env, it stops the trial from replacing production, since every other service
      # depends on this one.
      - source: made-by-setup
    # Production has a volume of its own, so that it starts without the trial's events.
    volumes: ["${MARIADB_VOLUME:-mariadb}:/var/lib/mysql", "mariadb-socket:/run/mysqld"]
    networks: [back]
    healthcheck:
      test: ["CMD", "healthcheck.sh", "--connect", "--innodb_initialized"]
      interval: 5s
      timeout: 3s
      retries: 20
      start_period: 60s

  backup:
    image: mariadb:11.4
    scale: ${MARIADB_SERVERS:-1}
    command: [sh, /compose/lib/automatic.sh]
    restart: unless-stopped
    logging: *logging
    read_only: true
    security_opt: ["no-new-privileges:true"]
    network_mode: none
    environment:
      BACKUP_DAYS: ${BACKUP_DAYS:-7}
      MARIADB_VOLUME: ${MARIADB_VOLUME:-mariadb}
    volumes:
      - "${MARIADB_VOLUME:-mariadb}:/var/lib/mysql:ro"
      - mariadb-socket:/run/mysqld:ro
      - ./lib:/compose/lib:ro
      - { type: bind, source: ./secrets, target: /compose/secrets, read_only: true, bind: { create_host_path: false } }
      - { type: bind, source: ./backups, target: /compose/backups, bind: { create_host_path: false } }
    depends_on: [mariadb]

  # Only restore.sh --try starts it, and deletes it afterwards.
  spare:
    <<: *mariadb
    profiles: [spare]
    restart: "no"
    volumes: [/var/lib/mysql]

  haproxy:
    image: haproxy:3.0
    restart: unless-stopped
    logging: *logging
    stop_signal: SIGUSR1
    stop_grace_period: 30s
    ports: ["${HTTPS_PORT:-443}:8443"]
    healthcheck:
      test: [CMD, bash, -c, 'exec 3<>/dev/tcp/127.0.0.1/8404 && printf "GET /up HTTP/1.0\r\n\r\n" >&3 && head -n 1 <&3 | grep " 200 "']
      interval: 5s
      timeout: 3s
      retries: 3
      start_period: 30s
    environment:
      TALLYGATE_FIGURES: ":8404"
    volumes:
      - ../haproxy:/usr/local/etc/haproxy:ro
      - { type: bind, source: ./secrets/tls, target: /etc/haproxy/tls, read_only: true, bind: { create_host_path: false } }
    networks: [front, watch]
    depends_on: [mariadb]

  # Stands in for your service. It prints test events, and refuses live ones.
  trial-receiver:
    image: haproxy:3.0
    scale: ${TRIAL_RECEIVERS:-1}
    restart: unless-stopped
    logging: *logging
    stop_signal: SIGTERM
    configs:
      - source: trial-receiver
        target: /usr/local/etc/haproxy/haproxy.cfg
    networks: [back]
    depends_on: [mariadb]

  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    logging: *logging
    # The image's default arguments, plus exemplar storage to link latencies to traces.
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --enable-feature=exemplar-storage
    volumes: ["../prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    ports: ["127.0.0.1:9090:9090"]
    networks: [back, watch]
    depends_on: [mariadb]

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
    depends_on: [mariadb]

networks:
  front: { ipam: { config: [{ subnet: 172.30.1.0/24 }] } }
  back: {}
  watch: {}

volumes:
  gateway-1: {}
  gateway-2: {}
  mariadb: {}
  mariadb-live: {}
  mariadb-socket: {}
  prometheus: {}
  grafana: {}

configs:
  made-by-setup: { file: ./.env }
  mariadb: { file: ./mariadb.cnf }
  trial-receiver: { file: ./trial-receiver.cfg }

secrets:
  db-root: { file: ./secrets/db-root }
  db-password: { file: "${MARIADB_PASSWORD_FILE:-./secrets/gateway/db-password}" }
  grafana-admin: { file: ./secrets/grafana-admin }
