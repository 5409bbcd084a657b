#!/bin/sh
# The service backup of compose.yaml. It takes a dump every day, and adds the binary logs every five minutes.
# It runs in MariaDB's image, in a folder that holds lib, secrets and backups. The manual's page is docs/en/backup.md.
set -eu
cd "$(dirname "$0")/.."
. ./lib/backups.sh
. ./lib/copies.sh

data=${DATA_FOLDER:-/var/lib/mysql}
days=${BACKUP_DAYS:-7}
not_yet=75

# These reach the server directly, where the scripts on the host go through Compose.
as_root() {
  program=$2
  shift 2
  MYSQL_PWD=$(cat secrets/db-root) "$program" -uroot --skip-ssl "$@"
}
query() { as_root "$1" mariadb -N -e "$2" </dev/null; }
read_log() { sh -c "$1 $data/$2" </dev/null; }
setting() { printenv "$1"; }
fail() { echo "$2" >&2 && exit "$1"; }

# A gateway takes its lease after any migration, and none runs during a restore.
has_gateway() { [ -n "$(query mariadb 'SELECT 1 FROM tallygate.node WHERE lease_until > UTC_TIMESTAMP() LIMIT 1' 2>/dev/null)" ]; }

# Usage: set_deadline VERB. The gateways raise backup-stale once it has passed.
set_deadline() { query mariadb "$1 INTO tallygate.duty (name, lease_until) VALUES ('backup', UTC_TIMESTAMP() + INTERVAL 1 HOUR)"; }

# Backups of another database stay, since this one may be the empty one of a wiped machine.
expire_own_backups() {
  own=$(origin)
  listing=$(for marker in backups/*/automatic; do
    [ "$(cat "${marker%/*}/origin" 2>/dev/null)" != "$own" ] || (cd backups && find "$(basename "${marker%/*}")" -printf '- %s - - %p\n')
  done)
  for name in $(echo "$listing" | expired_names "$days"); do
    rm -r "backups/$name"
    echo "Deleted backups/$name."
  done
}

# A full disk would stop the database. A compressed dump is no larger than the tables' data.
require_space() {
  needed=$(query mariadb "SELECT 1024 + SUM(data_length) DIV 1048576 FROM information_schema.tables WHERE table_schema = 'tallygate'")
  free=$(df -Pm backups/. | awk 'END { print $4 }')
  [ "$free" -ge "$needed" ] || fail 69 "No dump was taken: it needs $needed MB on the disk of backups, and $free MB are free."
}

back_up() {
  lock_backups
  backup=$(newest_backup 2>/dev/null) && continues "$backup" 2>/dev/null || backup=
  if [ -n "$backup" ]; then
    copy_logs "$backup"
    needed_files >"$backup/needs"
  fi
  if ! has_gateway; then
    if [ -n "$backup" ]; then exit 0; else exit $not_yet; fi
  fi
  set_deadline 'INSERT IGNORE'
  if [ -z "$backup" ] || [ -e backups/.failed ] || [ -z "$(find "$backup/dump.sql.gz" -mmin -1440)" ]; then
    case $days in *[!0-9]* | 0*) fail 64 "BACKUP_DAYS must be a number of days from 1, such as 7." ;; esac
    expire_own_backups
    require_space
    take_backup
    : >"$backup/automatic"
  fi
  set_deadline REPLACE
}

if [ "${1:-}" = once ]; then
  back_up
  exit
fi
trap 'exit 0' TERM
while :; do
  # The files must belong to the user who runs the other scripts, and only the server's group may read its logs.
  setpriv --reuid "$(stat -c %u backups)" --regid "$(stat -c %g backups)" --groups "$(stat -c %g "$data")" sh "$0" once &
  if wait $! || [ $? != $not_yet ]; then sleep 300 & else sleep 3 & fi
  wait $!
done
