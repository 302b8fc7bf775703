#!/usr/bin/env bash
# Runs the commands under "Scale out with Orleans" in the README, as they are written, in an empty folder. The first
# submission must have the result hash of a local run, and the second another. It needs a Release build.
# usage: tests/docs/readme-cluster.sh [RUN_FOLDER]. With the folder of a local run of balance.yaml, that is not repeated.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
alone=${1:+$(realpath "$1")}
work=$(mktemp -d)
scenariogrid() { dotnet "$root/src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll" "$@"; }
read_hash() { sed -n 's/.*"resultHash": "\([0-9a-f]*\)".*/\1/p' "$1/manifest.json" | grep .; }
clean_up() {
  (cd "$work" && scenariogrid cluster down) >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap clean_up EXIT
cd "$work"
unset SCENARIOGRID_RUNS SCENARIOGRID_PLUGINS SCENARIOGRID_CLUSTER

mapfile -t lines < <(sed -n '/^## Scale out with Orleans/,/^## How/p' "$root/README.md" | grep '^scenariogrid ')
for line in "${lines[@]}"; do
  expected=0
  [[ ! $line =~ '# exits with '([0-9]+)$ ]] || expected=${BASH_REMATCH[1]}
  read -ra words <<<"${line%%#*}"
  echo "\$ $line"
  actual=0
  "${words[@]}" </dev/null || actual=$?
  [ "$actual" -eq "$expected" ] || { echo "it exited with $actual instead of $expected" >&2; exit 1; }
done

if [ -z "$alone" ]; then
  scenariogrid run "$root/examples/whole-systems/balance.yaml" --id alone >/dev/null
  alone=runs/alone
fi
local_hash=$(read_hash "$alone")
test "$(read_hash runs/balance-01)" = "$local_hash"
test "$(read_hash runs/balance-02)" != "$local_hash"
for instance in bridge router pool-a pool-b pool-c lender; do
  grep -q "The instance $instance is" runs/balance-01/campaign.yaml
done
echo "the grains give the hash of the local run: $local_hash"
