#!/bin/sh
# Brings the running installation to the release in this folder, or to TALLYGATE_IMAGE. It removes no image, and never rolls back.
# It replaces one node at a time. If the new node waits for an older version to stop, there is one short stop instead.
# The manual's page is docs/en/docker.md.
#   sh update.sh
set -eu
cd "$(dirname "$0")"
. ./common.sh
. ./lib/backups.sh

[ $# = 0 ] || fail 64 "Usage: sh update.sh"
[ -d secrets ] || fail 78 "This folder holds no installation. Unpack the release over the old folder, and run this there."
case $(setting TALLYGATE_IMAGE) in
  tallygate:before-*) fail 78 "TALLYGATE_IMAGE still names the image of a rollback. Remove it from .env, and run this again." ;;
esac
sh setup.sh >/dev/null

health() { docker inspect --format '{{.State.Health.Status}} {{.RestartCount}}' "$(container_of "$1")" 2>/dev/null; }
is_ready() { health "$1" | grep -q '^healthy '; }
is_in_first_start() { [ "$(health "$1")" = 'starting 0' ]; }
waits_for_older_nodes() { docker logs "$(container_of "$1")" 2>&1 | grep -q WAITING_FOR_OLDER_NODES; }

back_up() {
  if has_mariadb_service; then
    # The lock is held to the end, because a migration cannot run during a dump.
    open_backups
    take_backup
  else
    printf 'Your own database server is not backed up by this. Type "yes" if you have a fresh backup: '
    read -r answer || :
    [ "$answer" = yes ]
  fi
}

get_images() {
  docker compose pull --ignore-buildable || echo "Not every image could be pulled, so those on this machine are used."
  image=$(setting TALLYGATE_IMAGE)
  case $image in
    '') docker compose build --pull gateway-1 || docker compose build gateway-1 ;;
    *[.:]*/*) docker pull "$image" || docker image inspect "$image" >/dev/null ;;
    *) docker image inspect "$image" >/dev/null ;;
  esac
}

# Usage: start [OPTION...] SERVICE
start() { docker compose up -d --no-build --wait --wait-timeout 900 "$@" </dev/null; }

# Usage: stays SERVICE. Whether its container is known not to be replaced.
stays() {
  case $(docker compose --dry-run up -d --no-build "$1" 2>&1 </dev/null || echo Recreate) in *Recreate*) false ;; esac
}

# Usage: announce SERVICE MESSAGE
announce() {
  if stays "$1"; then return; fi
  echo "$2"
  if [ -t 0 ]; then echo "Press Ctrl-C within ten seconds to leave that for a later run." && sleep 10; fi
}

# The new node migrates the database as soon as the old one has stopped.
stop_older_node() {
  echo "$first_node cannot run beside the older version, so $second_node stops now. Until $first_node has migrated the database,"
  echo "webhooks get 503, and providers send them again."
  if [ -n "$backup" ]; then
    copy_logs "$backup"
    end_logs "$backup"
  fi
  has_stopped=yes
  state="No gateway takes webhooks: $second_node is stopped, and $first_node is not ready. See: docker compose logs $first_node
If it is still migrating, wait until it is ready, and run this again."
  docker compose stop "$second_node"
}

print_way_back() {
  echo "The earlier image is kept as $kept."
  if [ -z "$has_stopped" ]; then
    echo "If it is of the same release, or no new node has become ready, you can go back to it: set TALLYGATE_IMAGE=$kept"
    echo "in .env, and run: docker compose up -d --wait. Otherwise follow \"Go back\" in docs/en/upgrade.md."
    return
  fi
  echo "It cannot run on the migrated database. The way back is a restore, after which you recover the payments since the upgrade:"
  echo "  1. Set TALLYGATE_IMAGE=$kept in .env, and remove the configuration keys that its version does not know."
  if [ -n "$backup" ]; then
    echo "  2. sh restore.sh $earlier_backup"
  else
    echo "  2. docker compose stop gateway-1 gateway-2, restore your backup from before the upgrade, and start them paused."
  fi
  echo "  3. Follow \"After a restore\" in docs/en/backup.md."
}

# A node that is not ready goes first, so that the other keeps taking webhooks.
first_node=gateway-1 second_node=gateway-2
is_ready $second_node || first_node=gateway-2 second_node=gateway-1
is_ready $second_node || fail 69 "No gateway is ready, so there is nothing to update in turn. Run: docker compose up -d --wait"

# What the user must know if the script ends here.
state="The update has stopped. No container was replaced."
has_begun='' has_stopped='' backup=''
trap '[ -z "$has_begun" ] || print_way_back; echo "$state"' EXIT
trap 'exit 130' INT TERM HUP

back_up
earlier_backup=$backup
kept=tallygate:before-$(date -u +%Y%m%dT%H%M%SZ)
docker tag "$(docker inspect --format '{{.Image}}' "$(container_of $second_node)")" "$kept"
get_images
docker compose run --rm --no-deps -T -e TALLYGATE_LOG_FORMAT=text tools check-config --connect </dev/null

# After --no-deps, Compose 2.26 replaces both gateways at the next plain "up". So it is used only to spare the database.
alone=
stays mariadb || alone=--no-deps
has_begun=yes
state="The update has stopped, because $first_node did not become ready. The other node still runs. See: docker compose logs $first_node"
docker compose up -d --no-build $alone --force-recreate $first_node </dev/null
while is_in_first_start $first_node; do
  if [ -z "$has_stopped" ] && waits_for_older_nodes $first_node; then stop_older_node; fi
  sleep 1
done
is_ready $first_node
state="The update has stopped, because $second_node did not become ready. The other node still runs. See: docker compose logs $second_node"
start $alone --force-recreate $second_node

state="Both gateways are updated, but not every other service. Run this again."
if has_mariadb_service; then
  # The earlier backup gets no more logs, so the new version needs its own.
  [ -z "$has_stopped" ] || take_backup
  announce mariadb "The database restarts now. Meanwhile webhooks get 503, and providers send them again."
  start mariadb
  start --force-recreate backup
fi
announce haproxy "HAProxy restarts now. Meanwhile connections are refused, and providers send their webhooks again."
start haproxy
reload_haproxy
for service in $(docker compose ps --services | grep -xE 'prometheus|grafana|trial-receiver'); do
  start --force-recreate "$service"
done
state="Updated to $(docker compose exec -T gateway-1 tallygate --version </dev/null | head -n 1)."
