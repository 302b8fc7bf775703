#!/usr/bin/env bash
# Measures what idle registered instances and monitors cost on Redis and three silos with default settings, and how
# they are spread over the silos. It needs Linux, redis-server, curl and jq, and takes about ten minutes.
# usage: [INSTANCES=1000] [MONITORS=100] [SETTLE=60] [WINDOW=120] [SILO=ScenarioGrid.Silo.dll] bench/monitoring.sh
set -euo pipefail
cd "$(dirname "$0")/.."
instances=${INSTANCES:-1000}
monitors=${MONITORS:-100}
# The seconds in which the runtime finishes compiling, and the seconds that are measured. A monitor wakes once a minute,
# so the window should be a multiple of 60.
settle=${SETTLE:-60}
window=${WINDOW:-120}

work=$(mktemp -d)
silos=()
redis=
clean_up() {
  for pid in "${silos[@]}"; do kill "$pid" 2>/dev/null || true; done
  for pid in "${silos[@]}"; do wait "$pid" || true; done
  [ -z "$redis" ] || kill "$redis"
  wait
  rm -rf "$work"
}
trap clean_up EXIT
. bench/secrets.sh
create_secrets "$work"

fail() {
  echo "monitoring.sh: $1" >&2
  tail -n 5 "$work"/*.log >&2
  exit 1
}

# url SILO: prints the URL of silo 1, 2 or 3.
url() { echo "http://127.0.0.1:$((redis_port + $1))"; }

# api PATH CURL_OPTION...: calls the first silo, so that any spread is due to placement and not to the client.
api() {
  curl -sS --fail-with-body --retry 3 -H "@$work/header" -o "$work/response" "$(url 1)/api/v1/$1" "${@:2}" ||
    fail "$1: $(cat "$work/response")"
}

start_cluster() {
  redis-server --port "$redis_port" --bind 127.0.0.1 --dir "$work" --appendonly yes --appendfsync always --save '' \
    >"$work/redis.log" 2>&1 &
  redis=$!
  for n in 1 2 3; do
    dotnet "$silo" --redis "127.0.0.1:$redis_port" --silo-port 0 --gateway-port 0 --http "$(url "$n")" --workers 1 \
      --instances-per-owner "$instances" --monitors-per-owner "$monitors" \
      --campaigns-per-owner 1000 2>"$work/silo$n.log" &
    silos+=($!)
  done
  for n in 1 2 3; do
    curl -sf -o /dev/null --retry 120 --retry-delay 1 --retry-all-errors "$(url "$n")/health/ready" ||
      fail "silo $n is not ready"
  done
}

# cpu_ticks PID...: prints the user and system time that processes have used, in clock ticks.
cpu_ticks() {
  for pid in "$@"; do sed 's/.*) //' "/proc/$pid/stat"; done | awk '{ sum += $12 + $13 } END { print sum }'
}

# measure LABEL: prints the CPU time of the idle cluster as a percentage of one core, and the memory of Redis.
measure() {
  local silos_before redis_before silo_ticks redis_ticks memory
  sleep "$settle"
  silos_before=$(cpu_ticks "${silos[@]}")
  redis_before=$(cpu_ticks "$redis")
  sleep "$window"
  silo_ticks=$(($(cpu_ticks "${silos[@]}") - silos_before))
  redis_ticks=$(($(cpu_ticks "$redis") - redis_before))
  memory=$(redis-cli -p "$redis_port" info memory | sed -n 's/^used_memory_human:\(.*\)\r/\1/p')
  awk -v label="$1" -v silos="$silo_ticks" -v redis="$redis_ticks" -v memory="$memory" \
    -v ticks="$(($(getconf CLK_TCK) * window))" 'BEGIN {
      printf "%s: silos %.2f %%, Redis %.2f %%, together %.2f %% of a core; Redis holds %s\n",
        label, 100 * silos / ticks, 100 * redis / ticks, 100 * (silos + redis) / ticks, memory
    }'
}

register_instances() {
  local now definition
  now=$(date -u +%FT%TZ)
  for n in $(seq "$instances"); do
    definition="{kind: constant-product-venue, liquidity: ${n}M USD, fee: 30 bps}"
    api "instances/pool-$n/snapshots" -H 'Content-Type: application/json' \
      --data "{\"definition\": \"$definition\", \"dataTime\": \"$now\"}"
  done
}

add_monitors() {
  for n in $(seq "$monitors"); do
    api "monitors/monitor-$n?intervalSeconds=86400" -X PUT --data-binary @- <<YAML
version: 1
campaign: pool-$n
seed: $n
paths: 64
scenario:
  horizon: 1h
  tick: 5m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {from: pool-$n, chain: ethereum, market: eth}
    twap: {kind: twap-oracle, venue: pool, window: 30m}
limits:
  - twap.lag.mean < 50 %
YAML
  done
}

remove_all() {
  for n in $(seq "$monitors"); do api "monitors/monitor-$n" -X DELETE; done
  for n in $(seq "$instances"); do api "instances/pool-$n" -X DELETE; done
}

wait_until_all_pass() {
  for _ in $(seq 300); do
    api monitors
    [ "$(jq 'map(select(.state == "pass")) | length' "$work/response")" -eq "$monitors" ] && return
    sleep 2
  done
  fail "not all monitors pass: $(jq -c 'map(select(.state != "pass"))[0] | {name, state, reason}' "$work/response")"
}

# print_spread LABEL TYPE: prints the number of active grains of a type on each silo.
print_spread() {
  local counts=()
  for n in 1 2 3; do
    counts+=("$(curl -sf -H "@$work/header" "$(url "$n")/metrics" |
      awk -v label="grain_type=\"$2\"" '/^orleans_grains/ && index($1, label) { sum += $2 } END { print sum + 0 }')")
  done
  echo "$1 on the three silos: ${counts[*]}"
}

if [ -z "${SILO:-}" ]; then
  dotnet build -c Release -v q --nologo src/ScenarioGrid.Silo >&2
fi
silo=${SILO:-src/ScenarioGrid.Silo/bin/Release/net11.0/ScenarioGrid.Silo.dll}
redis_port=$((20000 + RANDOM % 10000))

start_cluster
register_instances
add_monitors
wait_until_all_pass
print_spread instances registered-venue
print_spread monitors scenariogrid.monitor
measure "$instances instances and $monitors monitors"
wait_until_all_pass

# The empty cluster is measured last. In its first minutes, a silo spends more time on compiling than on the monitors.
remove_all
measure "after their removal"
