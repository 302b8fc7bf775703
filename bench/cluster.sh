#!/usr/bin/env bash
# Measures a cluster on this machine: Redis and silos on loopback, one worker each, silos pinned to one core each.
# usage: bench/cluster.sh scaling     compares one silo with two, in alternating runs (set ROUNDS, CAMPAIGN)
#        bench/cluster.sh proposal FILE   times a whole campaign with its map on one silo and on two (set ROUNDS)
#        bench/cluster.sh reuse [CHAINS [PATHS]]   submits bench/connected.sh to two new silos, and again with a changed
#                                     limit, and compares their CPU time (set ROUNDS)
#        bench/cluster.sh million     measures speed and memory on a million tiny cells (set CELLS), then cancels a run
#        bench/cluster.sh flood       submits ten times the allowed number of campaigns while one is running
# Set TOOL to the folder of a ScenarioGrid.Silo.dll to measure another build, and CLI to its command line.
set -euo pipefail
[ "${1:-}" != proposal ] || [ -z "${2:-}" ] || set -- "$1" "$(realpath "$2")"
cd "$(dirname "$0")/.."
mode=${1:?scaling, proposal, reuse, million or flood}
work=$(mktemp -d)
pids=()
end() {
  for pid in "${pids[@]}"; do kill "$pid" 2>/dev/null || true; done
  wait 2>/dev/null || true
  rm -rf "$work"
}
trap end EXIT
. bench/secrets.sh
create_secrets "$work"
[ -n "${TOOL:-}" ] || dotnet build -c Release -v q --nologo src/ScenarioGrid.Silo >&2
silo=${TOOL:-src/ScenarioGrid.Silo/bin/Release/net11.0}/ScenarioGrid.Silo.dll
redis_port=$((20000 + RANDOM % 2000)) # The HTTP ports, 10,000 higher, must lie below the ephemeral ones.
redis-server --port "$redis_port" --bind 127.0.0.1 --dir "$work" --appendonly yes --appendfsync always --save '' \
  >"$work/redis.log" 2>&1 &
redis=$!
pids+=("$redis")

api() { curl -sf -H "@$work/header" "http://127.0.0.1:$((redis_port + 10000))/api/v1/$1" "${@:2}"; }
field() { grep -o "\"$1\":[^,}]*" | head -n 1 | cut -d: -f2- | tr -d '"'; }
up() { # up N: starts N silos, each on its own core. They have no simulated values yet.
  silos=()
  for n in $(seq 1 "$1"); do
    env SCENARIOGRID_REDIS="127.0.0.1:$redis_port" SCENARIOGRID_WORKERS=1 SCENARIOGRID_SILO_PORT=0 \
      SCENARIOGRID_GATEWAY_PORT=0 SCENARIOGRID_HTTP="http://127.0.0.1:$((redis_port + 9999 + n))" \
      taskset -c $(((n - 1) % $(nproc))) dotnet "$silo" 2>>"$work/silo$n.log" &
    silos+=($!)
    pids+=($!)
  done
  for n in $(seq 1 "$1"); do
    for _ in $(seq 200); do
      curl -sf "http://127.0.0.1:$((redis_port + 9999 + n))/health/ready" >/dev/null && break
      sleep 0.1
    done
    kill -0 "${silos[n - 1]}" 2>/dev/null || { tail "$work/silo$n.log" >&2; exit 1; }
  done
}
down() {
  kill "${silos[@]}"
  for pid in "${silos[@]}"; do wait "$pid" || true; done
}
cpu_seconds() { # cpu_seconds PID...: their sum, which includes the start of each process
  for pid; do cat "/proc/$pid/stat"; done | awk -v hz="$(getconf CLK_TCK)" '{ t += $14 + $15 } END { print t / hz }'
}
ended() { # ended ID: waits up to 15 minutes for the campaign to end, polling once a second to save CPU
  for _ in $(seq 900); do
    state=$(api "campaigns/$1" | field state)
    [ "$state" = completed ] || [ "$state" = cancelled ] && return 0
    sleep 1
  done
  return 1
}
seconds() { # seconds ID: from acceptance to the end of the audit, by the store's clock
  api "campaigns/$1" | tr ',' '\n' | sed -n 's/.*"\(submitted\|ended\)":"\([^"]*\)".*/\2/p' \
    | while read -r t; do date -d "$t" +%s.%N; done | paste -sd' ' | awk '{ printf "%.3f", $2 - $1 }'
}
median() { sort -g "$1" | awk 'NF { v[++n] = $1 } END { print (n % 2) ? v[(n + 1) / 2] : (v[n / 2] + v[n / 2 + 1]) / 2 }'; }
peak() { awk '/VmHWM/ { printf "%.0f", $2 / 1024 }' "/proc/$1/status"; }

case $mode in
scaling)
  # Sample mid-campaign. JIT compilation takes about 20 s to settle, and the last cells leave some workers idle.
  sed "s/^paths:.*/paths: 2048/" "${CAMPAIGN:-examples/whole-systems/coupled-crisis.yaml}" >"$work/run.yaml"
  for round in $(seq "${ROUNDS:-3}"); do
    for n in 1 2; do
      up "$n"
      id=$(api "campaigns?id=run-$n-$round" --data-binary "@$work/run.yaml" | field campaign)
      sleep 25
      for _ in $(seq 10); do
        sleep 1
        api cluster | grep -o '"pathTicksPerSecond":[0-9.]*' | cut -d: -f2 | awk '{ s += $1 } END { print s }' \
          >>"$work/speed$n.$round"
      done
      median "$work/speed$n.$round" >>"$work/speed$n"
      api "campaigns/$id/cancel?reason=measured" -X POST >/dev/null
      down
    done
  done
  one=$(median "$work/speed1")
  two=$(median "$work/speed2")
  echo "scaling: path-ticks/s of one silo $one, of two $two, ratio $(awk -v a="$one" -v b="$two" 'BEGIN { printf "%.2f", b / a }')"
  ;;
proposal)
  file=${2:?name the campaign file}
  cli=${CLI:-./scenariogrid}
  for round in $(seq "${ROUNDS:-1}"); do
    for n in 1 2; do
      up "$n"
      id=run-$n-$round
      $cli submit "$file" --cluster "http://127.0.0.1:$((redis_port + 10000))" --id "$id" --runs "$work" --no-wait \
        >/dev/null 2>&1
      ended "$id"
      { seconds "$id" && echo; } >>"$work/seconds$n"
      echo "$n silos: $(seconds "$id") s, CPU seconds $(cpu_seconds "${silos[@]}")," \
        "$(api "campaigns/$id" | field state), evidence $(api "campaigns/$id/decision" | sha256sum | cut -c 1-12)," \
        "map $(api "campaigns/$id/map" | sha256sum | cut -c 1-12)"
      down
    done
  done
  awk -v a="$(median "$work/seconds1")" -v b="$(median "$work/seconds2")" 'BEGIN { printf "ratio %.2f\n", a / b }'
  ;;
reuse)
  bench/connected.sh "${2:-11}" "${3:-72}" >"$work/first.yaml"
  sed -E '/- bad-debt.p95 </s/M USD/.5M USD/' "$work/first.yaml" >"$work/again.yaml"
  for round in $(seq "${ROUNDS:-1}"); do
    up 2
    for name in first again; do
      before=$(cpu_seconds "${silos[@]}")
      id=$(api "campaigns?id=$name-$round" --data-binary "@$work/$name.yaml" | field campaign)
      ended "$id"
      awk -v a="$before" -v b="$(cpu_seconds "${silos[@]}")" 'BEGIN { print b - a }' >>"$work/$name"
      echo "$name: $(tail -n 1 "$work/$name") CPU seconds, $(api "campaigns/$id" | field state)," \
        "$(api "campaigns/$id" | field cases) cases, evidence $(api "campaigns/$id/decision" | sha256sum | cut -c 1-12)," \
        "silos peak $(peak "${silos[0]}") and $(peak "${silos[1]}") MiB"
    done
    down
  done
  awk -v a="$(median "$work/first")" -v b="$(median "$work/again")" 'BEGIN { printf "ratio %.3f\n", b / a }'
  ;;
million)
  cells=${CELLS:-1000000}
  sed "/pool.fee/s/steps: 1000/steps: $((cells / 1000))/" bench/million.yaml >"$work/tiny.yaml"
  up 2
  id=$(api "campaigns?blockPaths=8" --data-binary "@$work/tiny.yaml" | field campaign)
  ended "$id"
  took=$(seconds "$id")
  memory=$(redis-cli -p "$redis_port" info memory | sed -n 's/^used_memory_human:\(.*\)\r/\1/p')
  echo "$cells cells: $took s, $(awk -v s="$took" -v n="$cells" 'BEGIN { printf "%.0f", n / s }') cells/s, silos peak" \
    "$(peak "${silos[0]}") and $(peak "${silos[1]}") MiB, redis $memory, client (curl) holds nothing"
  id=$(api "campaigns?blockPaths=8&id=half" --data-binary "@$work/tiny.yaml" | field campaign)
  for _ in $(seq 3000); do
    [ "$(api "campaigns/$id" | field done)" -ge $((cells / 2)) ] && break
    sleep 0.1
  done
  began=$(date +%s.%N)
  api "campaigns/$id/cancel?reason=half" -X POST >/dev/null
  for _ in $(seq 200); do
    api cluster | grep -q "$id cell" || break
    sleep 0.1
  done
  echo "cancel at half: no worker is busy after $(awk -v a="$began" -v b="$(date +%s.%N)" 'BEGIN { printf "%.2f", b - a }') s"
  ;;
flood)
  up 2
  sed "s/^paths:.*/paths: 4096/" examples/whole-systems/coupled-crisis.yaml >"$work/work.yaml"
  id=$(api "campaigns?id=accepted" --data-binary "@$work/work.yaml" | field campaign)
  for n in $(seq 80); do
    sed "s/^seed:.*/seed: $n/" "$work/work.yaml" >"$work/flood.yaml"
    curl -s -H "@$work/header" -o /dev/null -w '%{http_code} %{time_total}\n' --data-binary "@$work/flood.yaml" \
      "http://127.0.0.1:$((redis_port + 10000))/api/v1/campaigns"
  done >"$work/answers"
  echo "flood: $(grep -c '^202' "$work/answers") accepted, $(grep -c '^429' "$work/answers") refused with 429," \
    "slowest refusal $(grep '^429' "$work/answers" | sort -k2 -g | tail -n 1 | cut -d' ' -f2) s," \
    "accepted work goes on: $(api "campaigns/$id" | field state), $(api cluster | grep -o 'cell [0-9]*' | wc -l) workers busy"
  ;;
*)
  echo "Unknown mode '$mode'. Use scaling, proposal, reuse, million or flood." >&2
  exit 2
  ;;
esac
