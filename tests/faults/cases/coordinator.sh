# Faults that only a coordinator can have.

# The coordinator alone loses Redis, and exits so that another silo takes over.
case_F27() {
  start_cluster 3
  start_reference_campaign
  stop_progress_monitor
  target=$coordinator
  start_progress_monitor reference $(other_silos "$target")
  await_percent 10
  isolate_from_store "$target"
  accepted_exit_codes=70 await_exit "$target"
  grep -q 'cannot reach Redis, although' "$work/silo$target.log" || record_failure "silo $target did not log the cause"
  await_end
  check_reference_campaign $((target % 3 + 1))
}

# Two activations coordinate one campaign, because a silo joins after the grain's directory entry was deleted.
case_F28() {
  local k
  net_up 2
  store_up
  start_silos 1
  submit 1 reference
  start_progress_monitor reference 1
  await_coordinator
  expect_equal "deleted directory entries" "$(store del "$(store keys 'faults/directory/*')")" 1
  faults=1
  start_silo 2
  await_silos 2
  await_end
  for k in 1 2; do
    grep -q 'this silo coordinates campaign' "$work/silo$k.log" || record_failure "silo $k never coordinated"
  done
  # Nothing else changes this campaign, so only a write of the other activation can have stopped a coordinator.
  grep -q 'stops, because the stored campaign has changed' "$work"/silo?.log ||
    record_failure "the two activations did not overlap"
  check_reference_campaign 1
  check_silo_computed 2
}

# The coordinator is killed during the decision, which continues from its stored cases.
case_F29() {
  local file=$work/decision.yaml healthy_hash healthy_cases healthy_work survivor
  sed -e 's/steps: [0-9]*}/steps: 2}/' -e 's/^paths: .*/paths: 256\nextraPaths: 1024/' "$work/reference.yaml" >"$file"
  printf 'limits:\n  - vaults.badDebt.mean < 100M USD\n' >>"$file"
  start_cluster 3
  submit 1 healthy "$file"
  start_progress_monitor healthy 1 2 3
  await_end
  stop_progress_monitor
  check_campaign 1 healthy any
  healthy_hash=$hash healthy_cases=$(jq '.cases // 0' <<<"$counts") healthy_work=$(sum_path_ticks)
  [ "$healthy_cases" -ge 8 ] || abort "the decision has only $healthy_cases cases, which are too few to interrupt"

  submit 1 killed "$file"
  start_progress_monitor killed 2 3 1
  wait_until 60 has_stored_cases $((healthy_cases / 4)) || abort "the decision did not start"
  await_coordinator
  kill_silo "$coordinator"
  survivor=$((coordinator % 3 + 1))
  expect_equal "state at the kill" "$(api "$survivor" GET /api/v1/campaigns/killed | jq -r .state)" auditing
  await_end
  stop_progress_monitor
  stall=$(case_stall_ms)
  expect_max "longest stall in s" "$(to_seconds "$stall")" "$stall_bound"
  check_campaign "$survivor" killed "$healthy_hash"
  # The number of cases depends on their division, but their work does not. The checks save 4.4 % of the work by using
  # stored values, which may be lost with the silo.
  expect_max "path-ticks" "$(sum_path_ticks)" $((healthy_work * 105 / 100))
  # Only a hedge may repeat a case, and it starts before that case is stored.
  expect_max "repeated cases" "$(jq '.repeatedCases // 0' <<<"$counts")" "$(jq '.hedges // 0' <<<"$counts")"
  download_evidence "$survivor" healthy
  download_evidence "$survivor" killed
  cmp -s "$work"/{healthy,killed}.evidence || record_failure "the evidence differs from that without the fault"
}

# The coordinator is killed while the only cell is divided. Results, evidence and map are those of one thread.
case_F31() {
  local file=tests/faults/divided.yaml alone=$work/runs/alone survivor part
  SCENARIOGRID_MAP=1 dotnet "$cli_dll" run "$file" --workers 1 --id alone --runs "$work/runs" >"$work/alone.log" 2>&1 ||
    abort "the single-process run did not pass: $(tail -n 2 "$work/alone.log")"
  start_cluster 3
  submit 1 divided "$file" '&map=true'
  start_progress_monitor divided 2 3 1
  wait_until 60 has_stored_cases 2 || abort "the cell was not divided"
  await_coordinator
  kill_silo "$coordinator"
  survivor=$((coordinator % 3 + 1))
  expect_equal "cells at the kill" "$(api "$survivor" GET /api/v1/campaigns/divided | jq .done)" 0
  await_end
  stop_progress_monitor
  check_campaign "$survivor" divided "$(jq -r .resultHash "$alone/manifest.json")"
  # The grid has 344 ticks, because it is finer around the shock.
  expect_max "path-ticks of the sweep" "$(jq '."pathTicks.sweep"' <<<"$counts")" $((32768 * 344))
  expect_max "repeated ranges" "$(jq '.repeatedCases // 0' <<<"$counts")" "$(jq '.hedges // 0' <<<"$counts")"
  # A file of a run starts with a checksum of 32 bytes.
  for part in decision map; do
    cmp -s <(api "$survivor" GET "/api/v1/campaigns/divided/$part") <(tail -c +33 "$alone/$part.bin") ||
      record_failure "the $part differs from that of one thread"
  done
}

sum_path_ticks() { jq '[to_entries[] | select(.key | startswith("pathTicks.")) | .value] | add' <<<"$counts"; }

has_stored_cases() { [ "$(tail -n 1 "$work/progress" | cut -d' ' -f5)" -ge "$1" ]; }

# Prints the longest time between two finished cases.
case_stall_ms() {
  awk '$5 > cases { if (last && $1 - last > max) max = $1 - last; cases = $5; last = $1 }
    END { print max + 0 }' "$work/progress"
}

# download_evidence SILO ID
download_evidence() {
  api "$1" GET "/api/v1/campaigns/$2/decision" -o "$work/$2.evidence" && [ -s "$work/$2.evidence" ] ||
    record_failure "$2 has no evidence"
}
