#!/usr/bin/env bash
# Follows docs/how-to/run-on-a-cluster.md on this machine. Starts three silos, kills one under load, and checks
# that the result equals that of a single process.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD
work=$(mktemp -d)
grid() { dotnet "$root/src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll" "$@"; }
# Exit codes 98 and 99 report the verdict on the limits, which is irrelevant with so few paths.
ignore_verdict() { "$@" || [[ $? =~ ^9[89]$ ]]; }
cleanup() {
  (cd "$work" && grid cluster down >/dev/null 2>&1) || true
  rm -rf "$work"
}
trap cleanup EXIT
cd "$work"
# A small budget of further paths still exercises the simulations after the sweep. Long ticks save time.
crisis=("$root/examples/whole-systems/coupled-crisis.yaml" --paths 16 --set extraPaths=256 --cells rollup.watchers=2
  --set scenario.stressTick=4m)
grid cluster up --silos 3 | tee up
id=$(grid submit "${crisis[@]}" --id survivor --no-wait)
victim=$(sed -n 's/^silo 2 *pid \([0-9]*\).*/\1/p' up)
# A silo is idle between two tasks, so the first sighting counts.
is_working=false
for _ in $(seq 600); do
  if [[ $(grid cluster status -o json || true) == *"$id cell"* ]]; then
    is_working=true
    break
  fi
done
$is_working || { echo "no silo ever worked on $id" >&2; exit 1; }
grid watch "$id" >watched 2>&1 &
watcher=$!
kill -9 "$victim"
echo "silo 2 (pid $victim) was killed"
ignore_verdict wait "$watcher"
tail -n 3 watched
grep -q "$id" watched
ignore_verdict grid wait "$id" --timeout 10m
ignore_verdict grid show "$id" --cluster local
grid report "$id" --format md --out "$work/report.md"
head -n 3 "$work/report.md"
ignore_verdict grid run "${crisis[@]}" --id alone >/dev/null 2>&1
cluster=$(sed -n 's/.*"resultHash": "\([0-9a-f]*\)".*/\1/p' "runs/$id/manifest.json")
alone=$(sed -n 's/.*"resultHash": "\([0-9a-f]*\)".*/\1/p' runs/alone/manifest.json)
test -n "$cluster"
test "$cluster" = "$alone"
cmp "runs/$id/decision.bin" runs/alone/decision.bin
# An adaptive search gives the same result on the cluster as in a single process.
design=("$root/bench/lending-design.yaml" --paths 16 --set extraPaths=256 --set scenario.horizon=13h)
ignore_verdict grid balance "${design[@]}" --id searched --cluster local >/dev/null 2>&1
ignore_verdict grid balance "${design[@]}" --id searched-alone --cluster none >/dev/null 2>&1
hash() { sed -n 's/.*"resultHash": "\([0-9a-f]*\)".*/\1/p' "runs/$1/manifest.json"; }
test -n "$(hash searched)"
test "$(hash searched)" = "$(hash searched-alone)"
last=$(sed -n 's/^silo 3 *pid \([0-9]*\).*/\1/p' up)
grid cluster drain "$(hostname)/$last" --cluster local
grid cluster down | tee down
for pid in $(sed -n 's/.*pid \([0-9]*\).*/\1/p' up); do
  # A zombie process has already exited.
  if [[ $(ps -o stat= -p "$pid") =~ ^[^Z] ]]; then
    echo "pid $pid is still running"
    exit 1
  fi
done
echo "same hash on the cluster and in one process: $cluster"
