# Functions that copy and expire backups. A place is a folder or any other destination of rsync.
# shellcheck shell=sh

transfer() { rsync --timeout=300 "$@" </dev/null; }

# Usage: copy_backups PLACE. Deletes nothing there. The dumps go last, so that a copy with a dump has its logs too.
copy_backups() {
  transfer -rtO --exclude '.*' --exclude dump.sql.gz backups/ "$1/" && transfer -rtO --exclude '.*' backups/ "$1/"
}

# Usage: expired_names DAYS <LISTING. The newest three complete backups stay. So do the newest three of over twice the latest
# size, because a wiped machine backs up an empty database.
expired_names() {
  sort -r -k 5 | awk -v cutoff="$(date -u -d "$1 days ago" +%Y%m%dT%H%M%SZ)" '
    { split($5, path, "/"); name = path[1]; gsub(/[,.]/, "", $2) }
    NF != 5 || name !~ /^[0-9]+T[0-9]+Z$/ { next }
    !seen[name]++ { names[++count] = name }
    path[2] == "dump.sql.gz" { size[name] = $2 + 0 }
    path[2] ~ /\.[0-9]+$/ { has_log[name] = 1 }
    END {
      for (i = 1; i <= count; i++) {
        name = names[i]
        is_complete = size[name] && has_log[name]
        if (is_complete && ++complete == 1) newest = size[name]
        if (complete < 3 || is_complete && (complete == 3 || size[name] > 2 * newest && ++larger <= 3)) continue
        if (name < cutoff) print name
      }
    }'
}

# Usage: expire_backups PLACE DAYS
expire_backups() {
  listing=$(transfer --list-only -r "$1/")
  mkdir -p backups/.empty
  for name in $(echo "$listing" | expired_names "$2"); do
    transfer -r --delete --include "/$name/***" --exclude '*' backups/.empty/ "$1/"
  done
}
