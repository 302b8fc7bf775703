# Computation faults: cells that fail in different ways, and a silo that returns wrong results.

# write_poison_campaign FILE: writes the reference campaign with a sweep over a component that can be made to fail.
write_poison_campaign() {
  sed -e '/^sweep:/,$d' "$work/reference.yaml" >"$1"
  sed -i 's/^    bridge: {/    poison: {kind: poison}\n&/' "$1"
  printf 'sweep:\n  poison.level: {from: 1, to: %s, steps: %s}\n' "$cells" "$cells" >>"$1"
  printf 'objectives:\n  robustness: minimise vaults.badDebt.es95\n  level: minimise poison.value.mean\n' >>"$1"
}

# Four cells fail: one throws, one produces NaN, one violates conservation and one never finishes.
case_F20() {
  local k plain=$work/plain.yaml poison=$work/poisoned.yaml
  silo_dll=$poison_dll
  export SCENARIOGRID_TIME_SLICE_TIMEOUT_SECONDS=10
  write_poison_campaign "$plain"
  sed "s/{kind: poison}/{kind: poison, throws: 31, notANumber: 52, leaks: 73, endless: 94}/" "$plain" >"$poison"
  start_cluster 3
  submit 1 healthy "$plain"
  start_progress_monitor healthy 1 2 3
  await_end
  stop_progress_monitor
  check_campaign 1 healthy any
  faults=4
  submit 1 poisoned "$poison"
  start_progress_monitor poisoned 1 2 3
  supervise_until_end
  stall=$(stall_ms)
  stop_progress_monitor
  expected_failed_cells=4
  check_campaign 1 poisoned any
  check_differing_rows 4
  for k in 'InvalidOperationException: poison' numeric-fault conservation 'time slice did not finish'; do
    grep -q "$k" "$work/poisoned.rows" || record_failure "no row contains $k"
  done
}

# One of three silos flips a bit in every fifth cell.
case_F26() {
  local plain=$work/plain.yaml healthy
  silo_dll=$poison_dll
  export SCENARIOGRID_VERIFIED_PERCENT=20
  write_poison_campaign "$plain"
  start_cluster 3
  submit 1 healthy "$plain"
  start_progress_monitor healthy 1 2
  await_end
  stop_progress_monitor
  check_campaign 1 healthy any
  healthy=$hash
  terminate_silo 3
  start_silo 3 POISON_WRONG=1
  await_silos 3
  faults=1
  submit "$(aims_at_coordinator && echo 3 || echo 1)" corrupted "$plain"
  start_progress_monitor corrupted 1 2
  await_coordinator
  note="$note target=3 coordinator=$coordinator"
  await_end
  stall=$(stall_ms)
  stop_progress_monitor
  check_campaign 1 corrupted "$healthy"
  expect_min "results that differed" "$duplicates" 1
  # The duplicates are expected here, because wrong results were replaced.
  duplicates=0
  expect_equal "disputed cells" "$(jq '.disputed // 0' <<<"$counts")" 0
  grep -q WRONG_RESULTS "$work/silo3.log" || record_failure "silo 3 did not log WRONG_RESULTS"
}

# A cell kills every process that computes it, and is quarantined after three crashes.
case_F30() {
  local k plain=$work/plain.yaml poison=$work/poisoned.yaml
  silo_dll=$poison_dll
  write_poison_campaign "$plain"
  sed -i 's/^paths: .*/paths: 64/' "$plain"
  sed "s/{kind: poison}/{kind: poison, crashes: 31}/" "$plain" >"$poison"
  net_up 3
  store_up
  if aims_at_coordinator; then
    # The only silo is the coordinator, so the first crash must be counted from grain storage.
    start_silos 1
    submit 1 poisoned "$poison"
    wait_until 60 has_exited silo1 || abort "the cell did not crash the coordinator"
    for k in 2 3; do start_silo "$k"; done
  else
    start_silos 3
    submit 1 poisoned "$poison"
  fi
  start_progress_monitor poisoned 1 2 3
  wait_until "$end_seconds" restart_crashed_silos || abort "the campaign is still running after $faults crashes"
  stop_progress_monitor
  await_silos 1 2 3
  expect_equal crashes "$faults" 3
  expected_failed_cells=1 check_campaign 1 poisoned any
  grep -q '^30 .*SILO_DEATH' "$work/poisoned.rows" || record_failure "cell 30 is not quarantined with SILO_DEATH"
  submit 1 healthy "$plain"
  start_progress_monitor healthy 1
  await_end
  check_campaign 1 healthy any
  check_differing_rows 1
}

# Restarts the silos that have exited, and counts them as faults. Succeeds once the campaign has ended.
restart_crashed_silos() {
  local k
  for k in 1 2 3; do
    has_exited "silo$k" || continue
    reap "silo$k" || true
    faults=$((faults + 1))
    start_silo "$k"
  done
  has_ended
}

# check_differing_rows N: checks that exactly N rows differ between the poisoned and the healthy campaign.
check_differing_rows() {
  local differ
  differ=$(join <(sort -k1,1 "$work/healthy.rows") <(sort -k1,1 "$work/poisoned.rows" | cut -d' ' -f1,2) |
    awk '$2 != $3' | wc -l)
  expect_equal "cells that differ from those without poison" "$differ" "$1"
}
