# Functions that take backups. They need common.sh.
# shellcheck shell=sh

open_backups() {
  folder=$(setting TALLYGATE_CONFIG_FOLDER)
  [ -n "$folder" ] || [ ! -e secrets/live/tallygate.yaml ] || fail 78 "Compose does not use secrets/live yet. Run: sh setup.sh"
  has_mariadb_service || fail 78 "database.url names a server of your own. Back it up and restore it as docs/en/backup.md says."
  require_own mariadb
  lock_backups
}

# Makes the folder backups, and waits until no other backup, update or restore runs.
lock_backups() {
  umask 077
  mkdir -p backups
  chmod 0700 backups/. 2>/dev/null || :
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

# Usage: end_logs BACKUP. No later log is added to it, because those hold a restore or a migration.
end_logs() { : >"$1/restored"; }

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

# The names, and only the names, of the keys and jars that the data needs beside it.
needed_files() { find secrets/live/secrets secrets/ext -type f ! -name '.*' ! -name '*~' ! -name database.sql 2>/dev/null | sort; }

# Identifies the database by its volume and the time of its creation, which a restore keeps.
origin() {
  created=$(query mariadb "SELECT DATE_FORMAT(MIN(installed_on), '%Y%m%dT%H%i%sZ') FROM tallygate.tallygate_schema") &&
    echo "$(setting MARIADB_VOLUME | grep . || echo mariadb) $created"
}

# Usage: earlier_database BACKUP. Prints the newest backup that is older than this one's database, unless it is the trial's.
earlier_database() {
  [ -e "$1/origin" ] && read -r volume created <"$1/origin" || return 0
  for dump in backups/*/dump.sql.gz; do
    [ ! -e "${dump%/*}/origin" ] || grep -q "^$volume " "${dump%/*}/origin" || continue
    dirname "$dump"
  done | awk -v limit="backups/$created" '$0 < limit { found = $0 } END { print found }'
}

# A backup gets its name only when it is whole.
take_backup() {
  rm -rf backups/.new
  : >backups/.failed
  mkdir backups/.new
  as_root mariadb mariadb-dump --single-transaction --flush-logs --master-data=2 --hex-blob --max-allowed-packet=1G tallygate \
    </dev/null | gzip >backups/.new/dump.sql.gz || :
  # The pipe hides the exit code, and the dump of a new, empty server would pass for the newest backup.
  # shellcheck disable=SC2016
  if ! gzip -t backups/.new/dump.sql.gz ||
    [ "$(gzip -dc backups/.new/dump.sql.gz | grep -acE '^(CREATE TABLE `async_task`|-- Dump completed)')" != 2 ]; then
    rm -rf backups/.new
    fail 69 "No backup was made: the dump failed, the disk is full, or the database has no tables yet."
  fi
  copy_logs backups/.new
  needed_files >backups/.new/needs
  origin >backups/.new/origin
  backup=backups/$(date -u +%Y%m%dT%H%M%SZ)
  while [ -e "$backup" ]; do sleep 1 && backup=backups/$(date -u +%Y%m%dT%H%M%SZ); done
  mv backups/.new "$backup"
  rm backups/.failed
  echo "Backed up to $backup."
}
