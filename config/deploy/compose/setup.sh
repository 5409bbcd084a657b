#!/bin/sh
# Makes the secrets and the trial certificate that compose.yaml needs. It overwrites nothing, so it can be run again.
set -eu
cd "$(dirname "$0")"

if [ -e tallygate.yaml ]; then
  echo "The gateways read config/tallygate.yaml. Move your tallygate.yaml there, and run this again." >&2
  exit 78
fi

# The containers read these files as other users. The outer folder keeps this machine's other users out.
umask 022
mkdir -p secrets/gateway secrets/tls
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
    echo "$1 was not created: $problem" >&2
    exit 69
  fi
}

create secrets/db-root password
create secrets/grafana-admin password
create secrets/gateway/db-password password secrets/db-password
create secrets/gateway/stripe-secret signing_secret secrets/stripe-secret
create secrets/gateway/orders-secret signing_secret secrets/orders-secret
create secrets/tls/server.pem certificate tls/server.pem
