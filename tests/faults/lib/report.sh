# The output of a case: timestamped events, failed checks and a final summary line.

# Totals for the summary line: injected faults, submitted campaigns (jobs), cells without a result (lost), surplus or
# conflicting results (duplicates), cells computed more than once (reexec), all cells, and the peak memory of a silo.
faults=0 jobs=0 lost=0 duplicates=0 reexec=0 all_cells=0 max_peak_mb=0
failures=()
started_at=$(now)

log_event() { last_event_ms=$(now); printf '  %7.2f s  %s\n' "$(($(now) - started_at))e-3" "$*"; }
record_failure() { failures+=("$*"); log_event "FAILED: $*"; }
expect_equal() { [ "$2" = "$3" ] || record_failure "$1: expected $3, got $2"; }
expect_max() { awk -v v="$2" -v b="$3" 'BEGIN { exit !(v <= b) }' || record_failure "$1: $2 exceeds $3"; }
expect_min() { awk -v v="$2" -v b="$3" 'BEGIN { exit !(v >= b) }' || record_failure "$1: $2 is below $3"; }
to_seconds() { awk -v ms="$1" 'BEGIN { printf "%.1f", ms / 1000 }'; }

report() {
  local line
  expect_equal lost "$lost" 0
  expect_equal dup "$duplicates" 0
  line="faults=$faults jobs=$jobs cells=$all_cells lost=$lost dup=$duplicates reexec=$reexec"
  echo "$line stall=$(to_seconds "$stall") s sha=${hash:0:16}${note:+ $note} rss=$max_peak_mb MB"
  if [ ${#failures[@]} -gt 0 ]; then
    printf "FAIL $case_id seed=$seed: %s\n" "${failures[@]}"
    return 1
  fi
  echo "ok   $case_id seed=$seed"
}
