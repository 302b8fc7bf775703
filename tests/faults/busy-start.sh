#!/usr/bin/env bash
# Checks that "cluster up" starts three silos beside busy processes, and that none of them is evicted afterwards.
# usage: [ROUNDS=10] [BUSY=16] [CORES=0,1] [SETTLE=15] tests/faults/busy-start.sh
# It requires a Release build. The folders of failed rounds are kept for their logs.
set -euo pipefail
cd "$(dirname "$0")/../.."
cli=$(realpath "${FAULTS_CLI:-src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll}")
rounds=${ROUNDS:-10}
cores=${CORES:-0,1}
busy=()
work=

grid() { (cd "$work" && taskset -c "$cores" dotnet "$cli" "$@"); }
clean_up() {
  [ "${#busy[@]}" -eq 0 ] || kill "${busy[@]}"
  [ ! -d "$work" ] || grid cluster down >/dev/null 2>&1
}
trap clean_up EXIT

# An evicted silo exits, so every silo must still be ready after several rounds of probes.
start_cluster() {
  local url
  grid cluster up --silos 3 >"$work/up.log" 2>&1 || return 1
  echo "round $round: started in $((SECONDS - began)) s"
  sleep "${SETTLE:-15}"
  for url in $(jq -r '.silos[].http' "$work/.scenariogrid/cluster.json"); do
    curl -sf --noproxy '*' --retry 3 --max-time 30 -o /dev/null "${url%/}/health/ready" || return 1
  done
}

# Linux may share the cores equally among sessions. Each silo has its own, so each busy process gets one too.
for _ in $(seq "${BUSY:-16}"); do
  setsid taskset -c "$cores" sh -c 'while :; do :; done' &
  busy+=($!)
done

passed=0
for round in $(seq "$rounds"); do
  work=$(mktemp -d)
  began=$SECONDS
  if start_cluster; then
    passed=$((passed + 1))
    grid cluster down >/dev/null 2>&1
    rm -rf "$work"
  else
    echo "round $round: failed; the logs are in $work" >&2
    grid cluster down >/dev/null 2>&1 || true
  fi
done
echo "$passed of $rounds starts succeeded"
[ "$passed" -eq "$rounds" ]
