#!/bin/sh
# Backs up the database while the gateways run. The manual's page is docs/en/backup.md.
#   sh backup.sh          a new folder in backups, with a dump and the binary log that follows it
#   sh backup.sh --logs   adds the binary logs since then to the newest folder, and prints nothing unless it fails
set -eu
cd "$(dirname "$0")"
. ./common.sh

case $* in
  '')
    open_backups
    take_backup
    ;;
  --logs)
    open_backups
    backup=$(newest_backup)
    query mariadb 'DO 1' || fail 69 "No logs were copied, because the database does not respond."
    continues "$backup" || fail 65 "The server's binary logs do not continue $backup. Restore it, or take a new backup: sh backup.sh"
    copy_logs "$backup"
    ;;
  *) fail 64 "Usage: sh backup.sh [--logs]" ;;
esac
