# Functions for setup.sh, backup.sh and restore.sh, which run in this folder.
# shellcheck shell=sh

# Usage: fail EXIT-CODE MESSAGE
fail() {
  echo "$2" >&2
  exit "$1"
}

# Usage: run_as_me [OPTION...] gateway-1 COMMAND...
# Runs a tallygate command in a container of its own, so that it can read and write this user's files.
run_as_me() {
  case $(docker info --format '{{.SecurityOptions}}') in
    *rootless*) me=0:0 ;;
    *) me=$(id -u):$(id -g) ;;
  esac
  docker compose run --rm --no-deps --user "$me" -e TALLYGATE_JAVA_OPTS=-Djava.io.tmpdir=/tmp -e TALLYGATE_LOG_FORMAT=text \
    -e "TALLYGATE_LANG=${TALLYGATE_LANG:-${LANG:-en}}" "$@"
}

# Usage: uses_mariadb_service CONFIGURATION
uses_mariadb_service() { grep -qE '^[^#]*jdbc:mysql://mariadb[:/]' "$1"; }

# Usage: as_root SERVICE PROGRAM [ARGUMENT...]. Runs a database client. The password appears on no command line.
as_root() {
  service=$1 program=$2
  shift 2
  # shellcheck disable=SC2016
  docker compose exec -T "$service" sh -c 'MYSQL_PWD=$(cat /run/secrets/db-root) exec "$0" -uroot --skip-ssl "$@"' "$program" "$@"
}

# Usage: query SERVICE SQL
query() { as_root "$1" mariadb -N -e "$2" </dev/null; }

# Makes the folder backups, and waits until no other backup or restore runs.
open_backups() {
  folder=$(sed -n 's/^TALLYGATE_CONFIG_FOLDER=//p' .env 2>/dev/null || :)
  [ -n "$folder" ] || [ ! -e secrets/live/tallygate.yaml ] || fail 78 "Compose does not use secrets/live yet. Run: sh setup.sh"
  uses_mariadb_service "${folder:-./config}/tallygate.yaml" ||
    fail 78 "database.url names a server of your own. Back it up and restore it as docs/en/backup.md says."
  umask 077
  mkdir -p backups
  exec 9>>backups/.lock
  if command -v flock >/dev/null; then flock 9; fi
}

newest_backup() {
  for dump in backups/*/dump.sql.gz; do :; done
  [ -e "$dump" ] || fail 66 "There is no backup yet. Run: sh backup.sh"
  dirname "$dump"
}

# Usage: read_log COMMAND LOG. Runs the command on one of the server's binary logs.
read_log() { docker compose exec -T mariadb sh -c "$1 /var/lib/mysql/$2" </dev/null; }

# Usage: continues BACKUP. Whether the server has the backup's last log: the same name is not enough, since a new server counts from 1.
continues() {
  for last in "$1"/*.[0-9][0-9][0-9][0-9][0-9][0-9]*; do :; done
  [ -e "$last" ] && [ ! -e "$1/restored" ] && [ "$(read_log 'cksum <' "${last##*/}" 2>/dev/null)" = "$(cksum <"$last")" ]
}

# Usage: copy_logs BACKUP. Closes the server's current log, and copies those that the backup lacks, from its dump's on.
copy_logs() {
  first=$(gzip -dc "$1/dump.sql.gz" 2>/dev/null | sed -n "/CHANGE MASTER/ { s/.*_LOG_FILE='\([^']*\)'.*/\1/p; q; }")
  [ -n "$first" ] || fail 65 "$1/dump.sql.gz names no binary log."
  logs=$(query mariadb 'FLUSH BINARY LOGS; SHOW BINARY LOGS')
  for log in $(echo "$logs" | cut -f1 | sed '$d'); do
    if [ "${log##*.}" -ge "${first##*.}" ] && [ ! -e "$1/$log" ]; then
      read_log cat "$log" >"$1/.log"
      mv "$1/.log" "$1/$log"
    fi
  done
}

# A backup gets its name only when it is whole.
take_backup() {
  rm -rf backups/.new
  mkdir backups/.new
  as_root mariadb mariadb-dump --single-transaction --flush-logs --master-data=2 --hex-blob --max-allowed-packet=1G tallygate \
    </dev/null | gzip >backups/.new/dump.sql.gz
  # The pipe hides the exit code, and the dump of a new, empty server would pass for the newest backup.
  [ "$(gzip -dc backups/.new/dump.sql.gz | grep -acE '^(CREATE TABLE `async_task`|-- Dump completed)')" = 2 ] ||
    fail 69 "No backup was made: the dump failed, or the database has no tables yet."
  copy_logs backups/.new
  backup=backups/$(date -u +%Y%m%dT%H%M%SZ)
  mv backups/.new "$backup"
  echo "Backed up to $backup."
}
