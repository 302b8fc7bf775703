#!/usr/bin/env bash
# Runs the fault cases that CI runs on every change. Takes about twelve minutes on two cores.
# usage: tests/faults/ci.sh [CASE...]
# Prints ok or FAIL for each case, the output of any failed case, and the total time.
set -uo pipefail
cd "$(dirname "$0")/../.."
# These cases need larger campaigns to have time for their measurements. They share one single-process run.
declare -A cell_counts=([F01]=300 [F03]=300 [F07]=300 [F21]=300)
# F01 measures for the longest time, until 25 s after a fault at a tenth of the campaign.
export FAULTS_ENOUGH_SECONDS=35
cases=("$@")
[ $# -gt 0 ] || cases=(F00 F01 F03 F04 F07 F11 F15 F20 F21)
failed=0
log=$(mktemp)
trap 'rm -f "$log"' EXIT
for case_id in "${cases[@]}"; do
  started_at=$SECONDS
  if FAULTS_CELLS=${cell_counts[$case_id]:-100} tests/faults/run.sh "$case_id" 1 >"$log" 2>&1; then
    echo "ok   $case_id $((SECONDS - started_at)) s: $(grep '^faults=' "$log")"
  else
    failed=$((failed + 1))
    echo "FAIL $case_id $((SECONDS - started_at)) s: $(grep '^faults=' "$log")"
    sed 's/^/     /' "$log"
  fi
done
[ $# -eq 1 ] || echo "${#cases[@]} cases in $SECONDS s"
[ "$failed" -eq 0 ]
