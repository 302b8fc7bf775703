# Machine faults: clock skew, a memory limit and a CPU limit.

# The library's "monotonic fix" ends every timed wait early. The idle threads of a silo would then spin.
fake_clock=(env "LD_PRELOAD=$(find /usr/lib -name libfaketime.so.1 -path '*faketime*' 2>/dev/null | head -n 1)"
  FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0)

# One silo's clock is 10 minutes ahead, and another's is 7 minutes behind.
case_F16() {
  net_up 3
  store_up
  # Preload the library, because the faketime program would run the silo as a child and intercept its signals.
  start_silo 1 "${fake_clock[@]}" FAKETIME=+10m
  start_silo 2 "${fake_clock[@]}" FAKETIME=-7m
  start_silo 3
  await_silos 1 2 3
  faults=2
  start_reference_campaign_for 1
  await_end
  check_reference_campaign 3
  for k in 1 2 3; do check_silo_computed "$k"; done
  grep -qi 'warn.*clock' "$work"/silo[12].log || record_failure "no silo logged a warning about clock skew"
}

# use_cgroups CONTROLLER...: makes the silos that start next join these cgroups.
use_cgroups() {
  local script= kind
  for kind in "$@"; do script+="echo \$\$ >/sys/fs/cgroup/$kind/$net/tasks; "; done
  launcher=(sh -c "$script"'exec "$@"' sh)
}

# The kernel kills a silo whose cgroup exceeds its memory limit.
case_F18() {
  start_limited_cluster memory memory.limit_in_bytes "${FAULTS_MEMORY:-350M}"
  start_reference_campaign_for 2
  await_percent 10
  allow_failover 2
  log_event "another process exhausts the memory limit of silo 2"
  faults=1
  use_cgroups memory
  # Make the silo the first choice of the out-of-memory killer.
  echo 1000 >"/proc/${pid_of[silo2]}/oom_score_adj"
  # tail buffers its input until a line ends, so its memory grows without limit.
  spawn memory_hog "$work/memory_hog.log" "${launcher[@]}" sh -c 'exec tail </dev/zero'
  wait_until 30 has_exited silo2 || record_failure "the kernel did not kill silo 2"
  ! has_ended || record_failure "the campaign ended before the fault"
  signal KILL memory_hog 2>/dev/null
  reap memory_hog || true
  local code=0
  reap silo2 || code=$?
  expect_equal "exit code of silo 2" "$code" 137
  expect_min "processes that the kernel killed for memory" \
    "$(sed -n 's/^oom_kill //p' "/sys/fs/cgroup/memory/$net/memory.oom_control")" 1
  # Give the other silos time to probe it once.
  sleep 6
  start_silo 2
  launcher=()
  await_end
  await_silos 2
  has_warned_about 1 2 || has_warned_about 3 2 || record_failure "no silo logged a warning about silo 2"
  check_reference_campaign 3
}

# One silo is limited to a tenth of a core.
case_F19() {
  local baseline_ms
  start_cluster 3
  submit 3 plain
  start_progress_monitor plain 3 1
  await_end
  stop_progress_monitor
  baseline_ms=$(duration_ms)
  check_campaign 3 plain
  create_cgroup cpu cpu.cfs_quota_us 10000
  start_reference_campaign
  echo "${pid_of[silo$target]}" >"/sys/fs/cgroup/cpu/$net/cgroup.procs" || abort "silo $target was not limited"
  ! has_ended || abort "the campaign ended before the fault"
  faults=1
  await_end
  local percent
  percent=$(percent_of "$(duration_ms)" "$baseline_ms")
  log_event "$(duration_ms) ms instead of $baseline_ms ms: $percent %"
  note="$note time=$percent%"
  expect_max "time in % of the fault-free time" "$percent" 180
  exit_seconds=60
  expect_max "silos evicted" "$(count_evictions)" 1
  check_reference_campaign $((target % 3 + 1))
}

# start_limited_cluster CONTROLLER FILE VALUE: starts three silos, with silo 2 in a cgroup.
start_limited_cluster() {
  net_up 3
  store_up
  create_cgroup "$@"
  start_silo 1
  start_silo 3
  use_cgroups "$1"
  start_silo 2
  launcher=()
  await_silos 1 2 3
}
