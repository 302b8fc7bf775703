#!/bin/sh
# health.sh PASSWORD_FILE USER [PORT]: succeeds if Redis has loaded all its data and can write to disk.
set -eu
REDISCLI_AUTH=$(cat "$1")
export REDISCLI_AUTH
state=$(redis-cli -p "${3:-6379}" --no-auth-warning --user "$2" info persistence stats | tr -d '\r')
# unexpected_error_replies counts the commands that failed while Redis replayed its append-only file.
for line in loading:0 unexpected_error_replies:0 aof_last_write_status:ok rdb_last_bgsave_status:ok; do
  if ! printf '%s\n' "$state" | grep -qx "$line"; then
    actual=$(printf '%s\n' "$state" | grep "^${line%:*}:" || printf '%s\n' "$state" | head -n 1)
    echo "expected $line, got: $actual" >&2
    exit 1
  fi
done
