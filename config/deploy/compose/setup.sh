#!/bin/sh
# Prepares this folder for compose.yaml. It overwrites nothing, so it can be run again.
#   sh setup.sh                       makes the secrets and the certificate for the trial
#   sh setup.sh --provider NAME ...   also has tallygate init write, or add to, the production configuration in secrets/live
set -eu
cd "$(dirname "$0")"
. ./common.sh

live=secrets/live
project=$(setting COMPOSE_PROJECT_NAME)
project=${project:-tallygate}
has_live_volume() { docker volume inspect "${project}_mariadb-live" >/dev/null 2>&1; }
has_containers() { [ -n "$(docker ps --all --quiet --filter "label=com.docker.compose.project=$project" 2>/dev/null)" ]; }

# Every folder has the same project name, so its containers would replace those of the other.
if { [ ! -e $live/tallygate.yaml ] && has_live_volume; } || { [ ! -e secrets/db-root ] && has_containers; }; then
  fail 78 "This machine already has an installation, which a trial in this folder would replace. Nothing was changed.
To update it, unpack the release over its folder, and run sh update.sh there. If that folder is lost, copy your secrets here,
and run sh setup.sh again. docker compose ls --all names the folder."
fi

# The containers read these files as other users. The outer folder keeps this machine's other users out.
umask 022
mkdir -p secrets/gateway secrets/tls secrets/ext $live/secrets backups
chmod 0700 secrets
chmod 0700 backups/. 2>/dev/null || :
open_to_containers() {
  find secrets/* config mariadb.cnf trial-receiver.cfg ../haproxy ../prometheus ../grafana \
    \( -type d ! -perm -555 -o -type f ! -perm -444 \) -exec chmod a+rX {} +
}
open_to_containers

password() { openssl rand -hex 24; }
payload_key() { openssl rand -base64 32; }
# shellcheck disable=SC2016
key_setting() { echo 'TALLYGATE__PRIVACY__KEYS='\''[{ id: first, key: "${file:/run/secrets/payload-key}" }]'\'; }
signing_secret() { printf whsec_ && openssl rand -base64 24; }
certificate() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=localhost -addext subjectAltName=DNS:localhost \
    -keyout secrets/trial.key && cat secrets/trial.key && rm secrets/trial.key
}

# Usage: create FILE GENERATOR
create() {
  if [ -e "$1" ]; then
    echo "kept    $1"
  elif problem=$($2 2>&1 > "$1.new"); then
    mv "$1.new" "$1"
    echo "created $1"
  else
    rm -f "$1.new"
    fail 69 "$1 was not created: $problem"
  fi
}

# Only a new installation gets a key, since nobody would back up one that an update has added.
if [ ! -e secrets/db-root ]; then
  create secrets/gateway/payload-key payload_key
  create secrets/gateway/privacy.env key_setting
  echo "Back up secrets/gateway/payload-key if the trial's data matters: without it, payloads cannot be read."
fi
create secrets/db-root password
create secrets/grafana-admin password
create secrets/gateway/db-password password
create secrets/gateway/stripe-secret signing_secret
create secrets/gateway/orders-secret signing_secret
create secrets/tls/server.pem certificate

# HAProxy also finds a key in a file beside the certificate.
key=secrets/tls/server.pem.key
if [ ! -e $key ] || grep -q 'PRIVATE KEY' secrets/tls/server.pem; then key=secrets/tls/server.pem; fi
problem=$(pair_problem secrets/tls/server.pem $key)
[ -z "$problem" ] || fail 78 "$problem HAProxy could not start. Run: sh certificate.sh CHAIN KEY"
openssl x509 -in secrets/tls/server.pem -noout -checkend 0 >/dev/null ||
  echo "The certificate has expired, so no provider will send webhooks. Run: sh certificate.sh CHAIN KEY" >&2

# Compose pulls no image of the gateway, since a bare name would be a stranger's.
image=$(setting TALLYGATE_IMAGE)
case $image in */*) docker image inspect "$image" >/dev/null 2>&1 || docker pull "$image" ;; esac

next='Start the gateways, or if they run, use sh update.sh:
  docker compose up -d --wait'
if [ $# -gt 0 ] && [ -e $live/tallygate.yaml ]; then
  next='If the gateways run, have them read it. Otherwise run docker compose up -d --wait.
  docker compose exec gateway-1 tallygate reload && docker compose exec gateway-2 tallygate reload'
elif [ -n "$(find backups/ -name dump.sql.gz)" ] && ! has_containers && [ -e $live/tallygate.yaml ]; then
  next='On a new machine, restore your data before the gateways start:
  sh restore.sh
If this machine still has the data: docker compose up -d --wait'
fi
if [ $# -gt 0 ] && [ ! -e $live/tallygate.yaml ]; then
  grep -qE '^[^#]*//trial-receiver:' config/tallygate.yaml || fail 78 "config/tallygate.yaml names your own receiver.
If it takes real payments, add the provider to that file: going live would start with an empty database.
If it was only a trial, set its url back to http://trial-receiver:9000/, and run this again."
  case $* in
    *database.url=*) ;;
    *)
      create $live/secrets/database-password password
      # If init fails, the next run may name a server of your own, whose password it must ask for.
      trap '[ -e $live/tallygate.yaml ] || rm -f $live/secrets/database-password' EXIT
      trap 'exit 130' INT TERM HUP
      set -- --set database.url=jdbc:mysql://mariadb:3306/tallygate "$@"
      ;;
  esac
  # The range is that of the network front, which only HAProxy shares with the gateways.
  set -- --data-dir /data --set server.callbacks.trusted-proxies=172.30.1.0/24 --set server.callbacks.proxy-protocol=optional "$@"
fi
if [ $# -gt 0 ]; then
  run_as_me -v "$PWD/$live:/compose/$live" -w /compose tools init --production --config $live/tallygate.yaml "$@"
  open_to_containers
  echo "The folder secrets has changed. Copy it to your safe place again, because no backup holds it."
fi

# Usage: choose VARIABLE VALUE. Compose reads .env by itself.
choose() { grep -qs "^$1=" .env || printf '\n%s=%s\n' "$1" "$2" >>.env; }

[ -e .env ] || echo '# Variables for compose.yaml, which needs this file.' >.env
if [ -e $live/tallygate.yaml ]; then
  choose TALLYGATE_CONFIG_FOLDER ./$live
  choose MARIADB_VOLUME mariadb-live
  choose TRIAL_RECEIVERS 0
  if ! has_mariadb_service; then
    choose MARIADB_SERVERS 0
  elif [ -e $live/secrets/database-password ]; then
    # A new server takes its password from the file that the gateways read, and no other file repeats it.
    choose MARIADB_PASSWORD_FILE ./$live/secrets/database-password
    rm -f $live/secrets/database.sql
  fi
  printf '\nCompose uses %s. %s\n' $live/tallygate.yaml "$next"
fi
