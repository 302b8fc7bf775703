#!/usr/bin/env bash
# Runs examples with two builds of the command line, and compares their CPU time, status and recommendation.
# It also compares their peak memory, and gives the second build's CPU time until its preliminary figures and the
# estimate of `plan`. It needs Linux, jq and GNU time.
#
# usage: bench/examples.sh BEFORE.dll AFTER.dll FILE...
set -euo pipefail
if (($# < 3)); then
  echo "usage: bench/examples.sh BEFORE.dll AFTER.dll FILE..." >&2
  exit 2
fi

export SCENARIOGRID_REUSE=0
before=$1
after=$2
shift 2
runs=$(mktemp -d)
trap 'rm -rf "$runs"' EXIT

# Copies a run's output, which starts with its process id, and saves its CPU seconds at the last preliminary figures.
watch_output() {
  local pid line
  read -r pid
  echo 0 >"$runs/preliminary"
  while IFS= read -r line; do
    if [[ $line == Preliminary* && -e /proc/$pid ]]; then
      awk -v hertz="$(getconf CLK_TCK)" '{ print ($14 + $15) / hertz }' "/proc/$pid/stat" >"$runs/preliminary"
    fi
    echo "$line"
  done
}

# Prints the CPU seconds and the peak MiB of a run. Its exit code is its verdict, so only a missing report is an error.
measure() {
  command time -q -f '%U %S %M' -o "$runs/time" sh -c 'echo $$; exec "$@"' sh \
    dotnet "$1" run "$2" --runs "$runs" --id "$3" 2>&1 | watch_output >"$runs/log" || true
  [[ -f $runs/$3/report.json ]] || { cat "$runs/log" >&2; return 1; }
  awk '{ print $1 + $2, $3 / 1024 }' "$runs/time"
}

decision() {
  jq -c '[.status, .recommendation.action, .recommendation.parameters]' "$runs/$1/report.json"
}

for file in "$@"; do
  rm -rf "$runs/before" "$runs/after"
  cost_before=$(measure "$before" "$file" before)
  cost_after=$(measure "$after" "$file" after)
  planned=$(dotnet "$after" plan "$file" --output json 2>/dev/null | jq .cpuSecondsEstimated)
  same=$([[ $(decision before) == "$(decision after)" ]] && echo same || echo DIFFERENT)
  echo "$(basename "$file" .yaml) $cost_before $cost_after $(<"$runs/preliminary") $planned $same" | awk '{
    printf "%-24s %7.1f s -> %7.1f s  ratio %.3f  preliminary %.3f  ", $1, $2, $4, $4 / $2, $6 / $2
    printf "%d -> %d MiB  plan/run %.2f  %s decision\n", $3, $5, $7 / $4, $8 }'
done | tee "$runs/table"
awk '{ sum += log($8) } END { printf "geometric mean of %d ratios: %.3f\n", NR, exp(sum / NR) }' "$runs/table"
