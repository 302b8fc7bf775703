# Silo faults: silos that join, leave, crash and hang.

# start_cluster N: creates the namespaces and starts the store and N silos.
start_cluster() {
  net_up "$1"
  store_up
  start_silos "$1"
}

# No faults. One, two and three silos, with blocks of 256, 1024 and 4096 paths, reproduce the single-process result.
case_F00() {
  local k
  net_up 3
  store_up
  for k in 1 2 3; do
    start_silo "$k"
    await_silos "$k"
    local id=silos$k blocks=(- 256 1024 4096) begin=$SECONDS scripts
    store config resetstat >/dev/null
    submit "$k" "$id" "" "&blockPaths=${blocks[k]}"
    start_progress_monitor "$id" "$k"
    await_end
    stop_progress_monitor
    scripts=$(count_scripts)
    local seconds=$((SECONDS - begin + 1))
    stall=$(stall_ms)
    expect_max "longest stall in s" "$(to_seconds "$stall")" "$stall_bound"
    check_campaign "$k" "$id"
    check_scripts "$scripts" "$seconds" "$k"
  done
  expect_max "re-executed cells" "$reexec" "$reexec_bound"
}

# check_scripts SCRIPTS SECONDS SILOS: allows two Redis scripts per task, besides those that run periodically. Each
# second, the coordinator writes its progress four times, and each silo runs up to three scripts to check the store.
check_scripts() {
  local tasks periodic=$(($2 * (4 + 3 * $3)))
  tasks=$(jq '.done + .cases + .confirmed + .confirmedCases' <<<"$counts")
  log_event "$1 Redis scripts for $tasks tasks in $2 s"
  expect_min "Redis scripts" "$1" 1
  expect_max "Redis scripts" "$1" $((2 * tasks + periodic))
}

# One silo is killed.
case_F01() {
  start_cluster 3
  start_reference_campaign
  # Kill the silo earlier in a small campaign, to leave time for measuring the remaining silos.
  await_percent $((cells < 2000 ? 10 : 30))
  allow_failover "$target"
  kill_silo "$target"
  local event_ms=$last_event_ms
  await_end
  check_throughput "$event_ms" "${recovery_seconds}000" 25000
  check_reference_campaign "$(other_silos "$target" | head -n 1)"
}

# A silo is killed and restarted every 15 s until the campaign ends.
case_F02() {
  start_cluster 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  while :; do
    local k
    for k in $(seq 75); do has_ended && break 2; sleep 0.2; done
    pick_target
    allow_failover "$target"
    kill_silo "$target"
    start_silo "$target"
  done
  expect_min "silos killed" "$faults" $((cells / 625))
  await_silos 1 2 3
  check_reference_campaign 1
}

# One silo is suspended and later resumed.
case_F03() {
  start_cluster 3
  start_reference_campaign
  await_percent 10
  allow_failover "$target"
  suspend_silo "$target"
  local event_ms=$last_event_ms length=20
  [ "$cells" -ge 2000 ] || length=$((recovery_seconds + 3))
  sleep "$length"
  resume_silo "$target"
  await_end
  # Give the resumed silo time to try to commit its stale results.
  sleep 3
  check_throughput "$event_ms" "${recovery_seconds}000" "${length}000"
  local rejected ended=0
  has_exited "silo$target" && ended=1
  restart_if_exited "$target"
  await_silos "$target"
  check_reference_campaign "$(other_silos "$target" | head -n 1)"
  rejected=$(jq '.staleCommits // 0' <<<"$counts")
  note="$note rejected=$rejected"
  [ "$rejected" -gt 0 ] || [ "$ended" -eq 1 ] ||
    record_failure "the resumed silo neither had a commit rejected nor exited"
}

# One silo shuts down gracefully on SIGTERM.
case_F04() {
  start_cluster 3
  start_reference_campaign
  await_percent 30
  log_event "SIGTERM silo $target"
  faults=1
  terminate_silo "$target"
  log_event "silo $target exited after $shutdown_ms ms"
  expect_max "shutdown time after SIGTERM in ms" "$shutdown_ms" 10000
  await_end
  check_reference_campaign "$(other_silos "$target" | head -n 1)"
}

# All silos are killed and restarted.
case_F05() {
  local k event_ms started_ms cold_seconds recovery_bound=$stall_bound
  net_up 3
  store_up
  started_ms=$(now)
  start_silos 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  await_percent 30
  # On few cores, three silos need longer than the bound to start at all. Recovery must then be no slower than that.
  cold_seconds=$(($(recovery_ms "$started_ms") / 1000))
  [ "$cold_seconds" -le "$recovery_bound" ] || recovery_bound=$cold_seconds stall_bound=$((cold_seconds + 4))
  expect_max "cold start in s" "$cold_seconds" 30
  note="$note cold-start=${cold_seconds}s"
  for k in 1 2 3; do kill_silo "$k"; done
  sleep 3
  for k in 1 2 3; do start_silo "$k"; done
  log_event "restarted"
  event_ms=$last_event_ms
  await_end
  expect_max "recovery after the restart in s" "$(to_seconds "$(recovery_ms "$event_ms")")" "$recovery_bound"
  check_reference_campaign 1
}

# All silos are killed, and others start at new addresses, as the pods of Kubernetes do.
case_F32() {
  local k event_ms started_ms cold_ms recovery
  net_up 6
  store_up
  started_ms=$(now)
  start_silos 3
  submit 1 reference
  start_progress_monitor reference 1 2 3 4 5 6
  await_percent 30
  cold_ms=$(recovery_ms "$started_ms")
  # The old addresses do not even refuse a connection, and no new silo can replace the membership row of an old one.
  for k in 1 2 3; do kill_silo "$k"; done
  for k in 1 2 3; do link_down "$k"; done
  for k in 4 5 6; do start_silo "$k"; done
  log_event "started silos 4 to 6"
  event_ms=$last_event_ms
  ready_seconds=90 await_silos 4 5 6
  log_event "silos 4 to 6 are ready"
  await_end
  recovery=$(to_seconds "$(recovery_ms "$event_ms")")
  note="$note cold-start=$(to_seconds "$cold_ms")s recovery=${recovery}s"
  # An old silo counts as alive until it has missed its heartbeats for 15 s, and then it must be evicted.
  expect_max "recovery after the restart in s" "$recovery" $((cold_ms / 1000 + 15 + failover_seconds))
  check_reference_campaign 4
}

# The silo that a client is watching is killed, three times. Each time the client continues with the next silo.
case_F06() {
  local round watched
  start_cluster 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  spawn watch "$work/watch" "${hub[@]}" bash tests/faults/lib/watch.sh "$work" reference \
    "$(silo_ip 1)" "$(silo_ip 2)" "$(silo_ip 3)"
  for round in 1 2 3; do
    await_percent $((20 * round))
    watched=$(tail -n 1 "$work/watch" | cut -d' ' -f1)
    allow_failover "${watched##*.}"
    kill_silo "${watched##*.}"
    start_silo "${watched##*.}"
    await_silos "${watched##*.}"
  done
  await_end
  wait_until 10 has_exited watch || record_failure "the client is still watching: $(tail -n 1 "$work/watch")"
  reap watch || record_failure "the client exited with code $?"
  awk '$2 < last { exit 1 } { last = $2 }' "$work/watch" || record_failure "the client saw progress decrease"
  expect_min "silos that the client watched through" "$(cut -d' ' -f1 "$work/watch" | uniq | wc -l)" 4
  check_reference_campaign 1
}

# Silos with different vector instruction sets produce identical results.
case_F21() {
  net_up "$silos"
  store_up
  start_silo 1 env DOTNET_EnableHWIntrinsic=0
  start_silo 2
  [ "$silos" -eq 2 ] || start_silo 3 env DOTNET_EnableAVX2=0
  await_silos $(seq "$silos")
  faults=1
  submit 2 reference
  start_progress_monitor reference 2
  await_end
  check_reference_campaign 2
  for k in $(seq "$silos"); do check_silo_computed "$k"; done
}
