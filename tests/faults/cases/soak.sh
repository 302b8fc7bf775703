# Soak test: a long sequence of faults, chosen by the seed, during consecutive campaigns.

# A long sequence of faults loses no result.
case_F25() {
  local end k round=0 minutes=${FAULTS_MINUTES:-30}
  # A silo exits with 70 if the others declared it dead just before it received SIGTERM.
  accepted_exit_codes='0 70'
  start_cluster 3
  end=$(($(now) + minutes * 60000))
  while [ "$(now)" -lt "$end" ]; do
    round=$((round + 1))
    submit 1 "soak$round"
    start_progress_monitor "soak$round" 1 2 3
    while ! has_ended && [ "$(now)" -lt $((end + 300000)) ]; do
      inject_random_fault
      for k in 1 2 3; do restart_if_exited "$k"; done
      for k in $(seq $((25 + RANDOM % 50))); do has_ended && break; sleep 0.2; done
    done
    await_end
    stop_progress_monitor
    k=$(stall_ms)
    [ "$k" -gt "$stall" ] && stall=$k
    wait_until 60 ensure_silos_ready || abort "not all silos became ready again"
    check_campaign 1 "soak$round"
  done
  expect_min "faults" "$faults" $((2 * minutes))
}

# Restarts silos that exit, as an orchestrator would, until the campaign ends.
supervise_until_end() {
  local k end=$(($(now) + end_seconds * 1000))
  until has_ended || [ "$(now)" -gt "$end" ]; do
    for k in 1 2 3; do restart_if_exited "$k"; done
    sleep 0.5
  done
  await_end 1
  sleep 2
  wait_until 60 ensure_silos_ready || abort "not all silos became ready again"
}

# Succeeds if all silos are ready. Restarts any that exited after the campaign ended.
ensure_silos_ready() {
  local k
  for k in 1 2 3; do
    restart_if_exited "$k"
    is_ready "$k" || return 1
  done
}

# restart_if_exited SILO: restarts a silo that shut itself down after the cluster declared it dead.
restart_if_exited() {
  local code=0
  has_exited "silo$1" || return 0
  reap "silo$1" || code=$?
  log_event "silo $1 had exited with code $code"
  case $code in 70 | 134) ;; *) record_failure "silo $1 exited with unexpected code $code" ;; esac
  start_silo "$1"
}

# Two thirds of the faults of a silo hit the coordinator.
inject_random_fault() {
  target=$((RANDOM % 3 + 1))
  if [ $((RANDOM % 2)) -eq 0 ] && find_coordinator; then target=$coordinator; fi
  local k=$target other=$((target % 3 + 1))
  case $((RANDOM % 9)) in
    0) kill_silo "$k"; start_silo "$k" ;;
    1) suspend_silo "$k"; sleep $((2 + RANDOM % 18)); resume_silo "$k" ;;
    2) log_event "SIGTERM silo $k"; faults=$((faults + 1)); terminate_silo "$k"; start_silo "$k" ;;
    3) link_down "$k"; sleep $((2 + RANDOM % 18)); link_up "$k" ;;
    4) partition_one_way "$k" "$other"; sleep $((2 + RANDOM % 18)); restore_network ;;
    5) isolate_from_peers "$k"; sleep $((2 + RANDOM % 18)); restore_network ;;
    6) drop_frames $((5 + RANDOM % 6)); sleep $((2 + RANDOM % 8)); restore_network ;;
    7) log_event "kill -9 store"; faults=$((faults + 1)); store_kill; sleep $((1 + RANDOM % 5)); store_up ;;
    8)
      log_event "SIGSTOP store"
      faults=$((faults + 1))
      signal STOP store
      sleep $((2 + RANDOM % 10))
      signal CONT store
      ;;
  esac
}
