#!/bin/sh
# Restores a folder that backup.sh has made, by default the newest. The manual's page is docs/en/backup.md.
#   sh restore.sh --try [BACKUP] [OPTION...]   on a spare database, which it then deletes; it starts and stops no gateway
#   sh restore.sh [BACKUP] [OPTION...]         asks, replaces the data, and starts the gateways paused
# The options go to restore-script, such as --stop-at LOG:POSITION.
set -eu
caller=$PWD
cd "$(dirname "$0")"
. ./common.sh
. ./lib/backups.sh

server=mariadb
if [ "${1:-}" = --try ]; then
  server=spare
  shift
fi
case ${1:-} in
  '' | --stop-at* | --skip-statements) backup= ;;
  -*) fail 64 "Usage: sh restore.sh [--try] [BACKUP] [--stop-at LOG:POSITION] [--skip-statements]" ;;
  /*) backup=$1 && shift ;;
  *) backup=$caller/$1 && shift ;;
esac
for option; do
  [ "$option" != --try ] || fail 64 "Put --try first."
done
[ -d secrets/gateway ] || fail 78 "Copy the folder secrets here, and run sh setup.sh first."
open_backups
if [ -z "$backup" ]; then
  newest=$(newest_backup)
  earlier=$(earlier_database "$newest")
  [ -z "$earlier" ] || fail 65 "The newest backup, $newest, is of a database that was created after $earlier.
A machine that is started before its restore makes such a backup. Name the folder to restore. Nothing was changed."
  backup=$PWD/$newest
fi
[ -r "$backup/dump.sql.gz" ] || fail 66 "$backup holds no readable dump.sql.gz. Name a folder that backup.sh has made."
gzip -t "$backup/dump.sql.gz" 2>/dev/null || fail 65 "$backup/dump.sql.gz is damaged, so nothing was changed. Use another copy or backup."

# A backup of a database that was emptied by mistake may be the newest.
larger=$(find backups/ -name dump.sql.gz -size "+$((2 * $(wc -c <"$backup/dump.sql.gz")))c" | sort | tail -n 1)
[ -z "$larger" ] || echo "Warning: ${larger%/*} is over twice as large as $backup. To restore that one, name its folder." >&2

# A trial and a real restore both start from what it leaves.
sh setup.sh >/dev/null
missing=$(if [ -e "$backup/needs" ]; then while read -r file; do [ -e "$file" ] || echo "  $file"; done <"$backup/needs"; fi)
if [ -n "$missing" ]; then
  printf 'These files existed at the time of the backup, and are missing here. Is your copy of secrets older?\n%s\n' "$missing" >&2
  [ $server = mariadb ] || fail 78 "The trial failed. If you have removed them on purpose, take a new backup."
fi

work=$PWD/backups/.restore
# What the user must know if the script ends here.
state=
finish() {
  rm -rf "$work"
  if [ $server = spare ]; then docker compose rm --stop --force --volumes spare >/dev/null 2>&1 || :; fi
  if [ -n "$state" ]; then echo "$state" >&2; fi
}
trap finish EXIT
trap 'exit 130' INT TERM HUP

tallygate() {
  set -- tools "$@"
  if [ $server = spare ]; then set -- -e TALLYGATE__DATABASE__URL=jdbc:mysql://spare:3306/tallygate "$@"; fi
  run_as_me -T -v "$backup:/backup:ro" -v "$work:/restore" "$@" </dev/null
}

if [ $server = spare ]; then
  state="The trial failed. Your database and gateways are untouched."
else
  echo "This stops the gateways, and replaces all their data with $backup."
  echo "If the server still has later binary logs of the same database, they are replayed too."
  echo "Payments that a new database has taken, as after a wipe, are lost until you recover them."
  echo "To end before a mistake, add --stop-at LOG:POSITION. All that came later is then lost, payments too, until you recover it."
  printf 'Type "replace" to go on: '
  read -r answer || :
  [ "$answer" = replace ] || fail 1 "Nothing was changed."
  state="No data was replaced. The gateways are stopped; docker compose up -d starts them."
  docker compose stop gateway-1 gateway-2
fi
rm -rf "$work"
mkdir "$work"
docker compose up -d --wait --renew-anon-volumes $server
query $server 'CREATE DATABASE IF NOT EXISTS tallygate'
# Gateways that stopped while the server was away could not end their leases.
lease=$(query $server 'SELECT GREATEST(0, 1 + TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), MAX(lease_until))) FROM tallygate.node' 2>/dev/null || :)
case $lease in [1-9] | [1-9][0-9]) sleep "$lease" ;; esac
if [ $server = mariadb ] && continues "$backup"; then
  copy_logs "$backup"
  echo "Added the server's latest binary logs to the backup."
fi
tallygate restore-script --output /restore/restore.sql "$@" /backup/dump.sql.gz /backup >"$work/report"
# Two lines do not apply: the advice to load the file, and the warning that a later log exists, as it does for every backup.
next=$(find "$backup/." -name '*.[0-9]*' | sort | awk -F. 'END { printf ".%06d", $NF + 1 }')
grep -vF -e /restore/restore.sql -e "$next" "$work/report" || :

if [ $server = mariadb ]; then
  state="The restore is unfinished. Do not start the gateways: correct the cause, and run this command again."
  end_logs "$backup"
  if newest=$(newest_backup 2>/dev/null) && continues "$newest"; then
    copy_logs "$newest"
    end_logs "$newest"
  fi
fi
as_root $server mariadb --max-allowed-packet=1G <"$work/restore.sql"
# With 1, restore-check says that some accounts need your help.
tallygate restore-check || [ $? = 1 ]

if [ $server = spare ]; then
  echo "The trial succeeded. Deliveries in the spare database: $(query spare 'SELECT COUNT(*) FROM tallygate.async_task')"
  state=
else
  state="The data is restored, and the routes are paused. Now run: docker compose up -d --wait"
  docker compose up -d --wait
  take_backup
  state=
  echo "Restored. The gateways store webhooks, and deliver nothing until you resume. Recover what is missing, then for each route:"
  echo "  docker compose exec gateway-1 tallygate routes resume ROUTE --reason restored"
fi
