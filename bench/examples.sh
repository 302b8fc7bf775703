#!/usr/bin/env bash
# Runs examples with two builds of the command line, and compares their CPU time, status and recommendation.
# It also compares the estimate of `plan` with the CPU time of the second build. It needs jq.
#
# usage: bench/examples.sh BEFORE.dll AFTER.dll FILE...
set -euo pipefail
if (($# < 3)); then
  echo "usage: bench/examples.sh BEFORE.dll AFTER.dll FILE..." >&2
  exit 2
fi

before=$1
after=$2
shift 2
runs=$(mktemp -d)
trap 'rm -rf "$runs"' EXIT

# Prints the CPU seconds of a run. The exit code of a run is its verdict, so only a missing report is an error.
measure() {
  local TIMEFORMAT='%U %S'
  { time dotnet "$1" run "$2" --runs "$runs" --id "$3" >"$runs/log" 2>&1 || true; } 2>&1 | awk '{ print $1 + $2 }'
  [[ -f $runs/$3/report.json ]] || { cat "$runs/log" >&2; return 1; }
}

decision() {
  jq -c '[.status, .recommendation.action, .recommendation.parameters]' "$runs/$1/report.json"
}

for file in "$@"; do
  rm -rf "$runs/before" "$runs/after"
  seconds_before=$(measure "$before" "$file" before)
  seconds_after=$(measure "$after" "$file" after)
  planned=$(dotnet "$after" plan "$file" --output json 2>/dev/null | jq .cpuSecondsEstimated)
  same=$([[ $(decision before) == "$(decision after)" ]] && echo same || echo DIFFERENT)
  echo "$(basename "$file" .yaml) $seconds_before $seconds_after $planned $same"
done | while read -r name seconds_before seconds_after planned same; do
  awk -v name="$name" -v a="$seconds_before" -v b="$seconds_after" -v plan="$planned" -v same="$same" 'BEGIN {
    printf "%-24s %7.1f s -> %7.1f s  ratio %.3f  plan/run %.2f  %s decision\n", name, a, b, b / a, plan / b, same }'
done | tee "$runs/table"
awk '{ sum += log($8) } END { printf "geometric mean of %d ratios: %.3f\n", NR, exp(sum / NR) }' "$runs/table"
