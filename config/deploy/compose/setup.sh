#!/bin/sh
# Prepares this folder for compose.yaml. It overwrites nothing, so it can be run again.
#   sh setup.sh                       makes the secrets and the certificate for the trial
#   sh setup.sh --provider NAME ...   also has tallygate init write, or add to, the production configuration in secrets/live
set -eu
cd "$(dirname "$0")"
. ./common.sh

[ ! -e tallygate.yaml ] || fail 78 "The gateways read config/tallygate.yaml. Move your tallygate.yaml there, and run this again."

# The containers read these files as other users. The outer folder keeps this machine's other users out.
umask 022
mkdir -p secrets/gateway secrets/tls secrets/live/secrets
chmod 0700 secrets

password() { openssl rand -hex 24; }
signing_secret() { printf whsec_ && openssl rand -base64 24; }
certificate() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=localhost -addext subjectAltName=DNS:localhost \
    -keyout secrets/trial.key && cat secrets/trial.key && rm secrets/trial.key
}

# Usage: create FILE GENERATOR [PLACE UP TO 0.6.0]. A link at the former place lets existing containers restart.
create() {
  if [ -e "$1" ]; then
    echo "kept    $1"
  elif [ -e "${3:-}" ]; then
    cat "$3" > "$1"
    ln -sf "../$1" "$3"
    echo "moved   $3 to $1"
  elif problem=$($2 2>&1 > "$1.new"); then
    mv "$1.new" "$1"
    echo "created $1"
  else
    rm -f "$1.new"
    fail 69 "$1 was not created: $problem"
  fi
}

create secrets/db-root password
create secrets/grafana-admin password
create secrets/gateway/db-password password secrets/db-password
create secrets/gateway/stripe-secret signing_secret secrets/stripe-secret
create secrets/gateway/orders-secret signing_secret secrets/orders-secret
create secrets/tls/server.pem certificate tls/server.pem

live=secrets/live
next='Start or update the gateways:
  docker compose up -d --wait'
if [ $# -gt 0 ] && [ -e $live/tallygate.yaml ]; then
  next='If the gateways run, have them read it. Otherwise run docker compose up -d --wait.
  docker compose exec gateway-1 tallygate reload && docker compose exec gateway-2 tallygate reload'
elif [ -d backups ] && ! grep -qs ^TALLYGATE_CONFIG_FOLDER= .env && [ -e $live/tallygate.yaml ]; then
  next='On a new machine, restore your data before the gateways start:
  sh restore.sh'
fi
if [ $# -gt 0 ] && [ ! -e $live/tallygate.yaml ]; then
  grep -qE '^[^#]*//trial-receiver:' config/tallygate.yaml || fail 78 "config/tallygate.yaml names your own receiver.
If it takes real payments, add the provider to that file: going live would start with an empty database.
If it was only a trial, set its url back to http://trial-receiver:9000/, and run this again."
  case $* in
    *database.url=*)
      # A failed run may have left the copy below.
      if cmp -s secrets/gateway/db-password $live/secrets/database-password; then rm $live/secrets/database-password; fi
      ;;
    *)
      cp secrets/gateway/db-password $live/secrets/database-password
      set -- --set database.url=jdbc:mysql://mariadb:3306/tallygate "$@"
      ;;
  esac
  # The range is that of the network front, which only HAProxy shares with the gateways.
  set -- --data-dir /data --set server.callbacks.trusted-proxies=172.30.1.0/24 --set server.callbacks.proxy-protocol=optional "$@"
fi
if [ $# -gt 0 ]; then
  run_as_me -v "$PWD/$live:/compose/$live" -w /compose gateway-1 init --production --config $live/tallygate.yaml "$@"
fi
chmod -R a+rX $live

# Usage: choose VARIABLE VALUE. Compose reads .env by itself.
choose() { grep -qs "^$1=" .env || printf '\n%s=%s\n' "$1" "$2" >>.env; }

if [ -e $live/tallygate.yaml ]; then
  choose TALLYGATE_CONFIG_FOLDER ./$live
  choose MARIADB_VOLUME mariadb-live
  choose TRIAL_RECEIVERS 0
  uses_mariadb_service $live/tallygate.yaml || choose MARIADB_SERVERS 0
  printf '\nCompose uses %s. %s\n' $live/tallygate.yaml "$next"
fi
