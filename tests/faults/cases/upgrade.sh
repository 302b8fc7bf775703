# Upgrades: silos are replaced one at a time, and then a silo with another engine version joins.

# Silos are replaced during a campaign, and one of another version gets none of its work.
case_F22() {
  local k other=$work/other
  dotnet build src/ScenarioGrid.Silo -c Release -v q -p:Version=0.0.9 --artifacts-path "$other" \
    >"$work/build.log" 2>&1 || abort "the other build failed: $(tail -n 3 "$work/build.log")"
  start_cluster 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  await_percent 5
  for k in 1 2 3 3 2 1; do
    log_event "silo $k is replaced"
    faults=$((faults + 1))
    terminate_silo "$k"
    start_silo "$k"
    await_silos "$k"
  done
  await_end
  check_reference_campaign 1
  log_event "silo 3 restarts with another engine version"
  terminate_silo 3
  silo_dll=$(find "$other/bin" -name ScenarioGrid.Silo.dll | head -n 1)
  start_silo 3
  await_silos 3
  check_engine_isolation newer 1 3
  check_engine_isolation older 3 1
}

# check_engine_isolation ID SILO OTHER: checks that a campaign submitted to SILO completes and that silo OTHER computes
# none of its cells.
check_engine_isolation() {
  local before
  before=$(cells_completed_by "$3")
  submit "$2" "$1"
  start_progress_monitor "$1" "$2"
  await_end
  stop_progress_monitor
  check_campaign "$2" "$1"
  expect_equal "cells of $1 that the other engine computed" $(($(cells_completed_by "$3") - before)) 0
}

# cells_completed_by SILO: prints the number of cells that a silo has completed since it started, as reported by silo 1.
cells_completed_by() {
  api 1 GET /api/v1/cluster | jq --arg ip "$(silo_ip "$1"):" \
    '[.silos[] | select(.silo | contains($ip)) | .cells] | last // 0'
}

check_silo_computed() { expect_min "cells that silo $1 computed" "$(cells_completed_by "$1")" 1; }
