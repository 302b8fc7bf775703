#!/usr/bin/env bash
# Runs every fault case, or the given ones, with the smallest campaign that is valid for it.
# usage: tests/faults/all.sh [CASE...]
#   FAULTS_SEED=2       an odd seed aims the faults at the coordinator, and an even one at another silo (default 1)
#   FAULTS_MINUTES=30   length of the soak test F25 (default 2)
#   FAULTS_LOGS=DIR     keeps the logs of each case in DIR/CASE
# Prints ok or FAIL for each case, the output of any failed case, and the total time.
set -uo pipefail
cd "$(dirname "$0")/../.."
# These cases need more than 100 cells. Cases of the same size share one single-process run.
declare -A cell_counts=([F01]=300 [F02]=300 [F03]=300 [F06]=300 [F07]=300 [F08]=800 [F09]=300 [F17]=800 [F21]=300
  [F22]=300 [F23]=120000 [F25]=300 [F26]=300)
# The time that a campaign must last. F01 measures until 25 s after its fault, and F08 until 63 s after its first.
declare -A enough_seconds=([300]=35 [800]=80)
export FAULTS_MINUTES=${FAULTS_MINUTES:-2}
cases=("$@")
[ $# -gt 0 ] || mapfile -t cases < <(sed -n 's/^case_\(F[0-9]*\)().*/\1/p' tests/faults/cases/*.sh | sort)
failed=0
log=$(mktemp)
trap 'rm -f "$log"' EXIT
for case_id in "${cases[@]}"; do
  started_at=$SECONDS
  cells=${cell_counts[$case_id]:-100}
  if FAULTS_CELLS=$cells FAULTS_ENOUGH_SECONDS=${enough_seconds[$cells]:-} \
    FAULTS_LOGS=${FAULTS_LOGS:+$FAULTS_LOGS/$case_id} \
    tests/faults/run.sh "$case_id" "${FAULTS_SEED:-1}" >"$log" 2>&1; then
    echo "ok   $case_id $((SECONDS - started_at)) s: $(grep '^faults=' "$log")"
  else
    failed=$((failed + 1))
    echo "FAIL $case_id $((SECONDS - started_at)) s: $(grep '^faults=' "$log")"
    sed 's/^/     /' "$log"
  fi
done
[ $# -eq 1 ] || echo "${#cases[@]} cases in $SECONDS s"
[ "$failed" -eq 0 ]
