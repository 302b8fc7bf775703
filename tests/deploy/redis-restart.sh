#!/usr/bin/env bash
# Checks that Redis, configured by deploy/redis, keeps writes made by scripts across a restart and is never reported as
# healthy after a failed replay of its append-only file. Also checks the restoring of a snapshot, and short passwords.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh

work=$(mktemp -d)
pid=
trap '[ -z "$pid" ] || kill -KILL "$pid" 2>/dev/null; rm -rf "$work"' EXIT
mkdir "$work/data"
new_password >"$work/password"
port=$(free_port)

cli() { REDISCLI_AUTH=$(cat "$work/password") redis-cli -p "$port" --user scenariogrid "$@"; }
is_loaded() { cli info persistence | grep '^loading:0'; }
is_healthy() { sh deploy/redis/health.sh "$work/password" scenariogrid "$port"; }

# start FILES [OPTION...]: starts Redis with the files of a folder. Returns 1 if Redis exits instead of serving.
start() {
  sh "$1/start.sh" "$work/password" "$work/data" "$work" --port "$port" --bind 127.0.0.1 "${@:2}" >"$work/log" &
  pid=$!
  wait_for "$pid" is_loaded
}

stop() { # stop SIGNAL
  kill "-$1" "$pid"
  wait "$pid" 2>/dev/null || true
  pid=
}

# A script with two writes becomes a transaction in the append-only file, as every change of a campaign does.
write() {
  cli eval "redis.call('set', KEYS[1], ARGV[1]) redis.call('set', KEYS[2], ARGV[1])" 2 sg:a sg:b "$1" >/dev/null
}

start deploy/redis || fail "Redis did not start: $(cat "$work/log")"
for signal in TERM KILL; do
  write "before-$signal"
  stop "$signal"
  start deploy/redis || fail "Redis did not start after SIG$signal: $(cat "$work/log")"
  [ "$(cli get sg:a)" = "before-$signal" ] || fail "a write was lost after SIG$signal"
  is_healthy || fail "the health check fails after SIG$signal"
done

# The user "default" has every permission, so no client may ever act as that user.
[[ $(redis-cli -p "$port" get sg:a) == NOAUTH* ]] || fail "a client without a password can read"
for password in "" "$(cat "$work/password")"; do
  [[ $(redis-cli -p "$port" auth default "$password") == WRONGPASS* ]] || fail "a client can log in as default"
done
stop TERM

# Without those permissions the replay fails.
cp -r deploy/redis "$work/broken"
sed -i 's/^user default .*/user default off/' "$work/broken/users.acl"
ulimit -c 0
if start "$work/broken" 2>/dev/null; then
  fail "Redis serves after a failed replay"
fi
grep -q NOPERM "$work/log" || fail "Redis stopped for another reason: $(cat "$work/log")"

start "$work/broken" --propagation-error-behavior ignore || fail "Redis did not start: $(cat "$work/log")"
if is_healthy 2>/dev/null; then
  fail "the health check passes after a failed replay"
fi
stop KILL

start deploy/redis || fail "Redis did not start with the shipped files again: $(cat "$work/log")"
[ "$(cli get sg:a)" = before-KILL ] || fail "the failed replay damaged the append-only file"
! grep -qFf "$work/password" "$work/users.acl" "$work/log" || fail "the password was written in clear text"
[ "$(stat -c %a "$work/users.acl")" = 600 ] || fail "other users can read the hash of the password"
stop TERM

# Redis wrote a snapshot when it stopped. It must neither be ignored nor replace an append-only file.
start_in_vain() { sh deploy/redis/start.sh "${1:-$work/password}" "$work/data" "$work" --no-such-option; }
cp "$work/data/dump.rdb" "$work/data/restore.rdb"
expect_rejection 'restore.rdb and appendonlydir are both' start_in_vain
rm -r "$work/data/appendonlydir" "$work/data/restore.rdb"
expect_rejection 'rename dump.rdb to restore.rdb' start_in_vain
mv "$work/data/dump.rdb" "$work/data/restore.rdb"
for attempt in restored restarted; do
  start deploy/redis || fail "Redis did not start from the snapshot: $(cat "$work/log")"
  [ "$(cli get sg:a)" = before-KILL ] || fail "the $attempt Redis lacks the data of the snapshot"
  stop KILL
done

for password in '' short; do
  echo "$password" >"$work/weak"
  expect_rejection 'at least 32' start_in_vain "$work/weak"
done
echo "Redis kept its data, detected a failed replay and restored a snapshot"
