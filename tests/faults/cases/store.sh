# Store faults: Redis crashes, hangs, loses its data or runs out of disk space.

# Checks that the silos logged the store outage itself and not a secondary serialisation error.
check_outage_logged() {
  grep -hq 'CodecNotFoundException' "$work"/silo?.log && record_failure "CodecNotFoundException in a silo's log"
  grep -hqi 'store\|redis' "$work"/silo?.log || record_failure "no silo logged the store outage"
}

# Redis is killed and restarted after 5 s.
case_F11() {
  start_cluster "$silos"
  submit 1 reference
  start_progress_monitor reference $(seq "$silos")
  await_percent 30
  log_event "kill -9 store"
  faults=1
  store_kill
  sleep 5
  store_up
  log_event "store is back"
  local event_ms=$last_event_ms
  await_end
  expect_max "recovery after the store's return in s" "$(to_seconds "$(recovery_ms "$event_ms")")" 8
  expect_equal "silos that exited during the outage" "$(count_evictions)" 0
  check_outage_logged
  check_reference_campaign 1
}

# Redis is suspended for 15 s, and later pauses its clients for 10 s.
case_F12() {
  start_cluster 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  await_percent 10
  log_event "SIGSTOP store"
  signal STOP store
  sleep 15
  signal CONT store
  log_event "SIGCONT store"
  local event_ms=$last_event_ms
  await_percent 50
  expect_max "recovery after SIGSTOP in s" "$(to_seconds "$(recovery_ms "$event_ms")")" 8
  store client pause 10000 all >/dev/null
  log_event "CLIENT PAUSE 10 s"
  event_ms=$((last_event_ms + 10000))
  faults=2
  await_end
  expect_max "recovery after CLIENT PAUSE in s" "$(to_seconds "$(recovery_ms "$event_ms")")" 8
  expect_equal "silos that exited during the outage" "$(count_evictions)" 0
  check_outage_logged
  check_reference_campaign 1
}

# Redis loses all data. The campaign must not be reported as completed, and a new submission gives the same result.
case_F13() {
  start_cluster 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  await_percent 30
  store flushall >/dev/null
  log_event "FLUSHALL"
  faults=1
  local event_ms=$last_event_ms
  wait_until 20 reports_store_lost 1 ||
    record_failure "no silo reported STORE_LOST within 20 s: $(api 1 GET /api/v1/campaigns/reference)"
  log_event "STORE_LOST after $(($(now) - event_ms)) ms"
  note="$note detected=$(to_seconds $(($(now) - event_ms)))s"
  sleep 2
  grep -q completed "$work/progress" && record_failure "success was reported"
  grep -hq STORE_LOST "$work"/silo?.log || record_failure "no log line contains STORE_LOST"
  stop_progress_monitor
  local k
  for k in 1 2 3; do has_exited "silo$k" || signal TERM "silo$k"; done
  for k in 1 2 3; do
    wait_until 35 has_exited "silo$k" || { record_failure "silo $k did not exit"; signal KILL "silo$k"; }
    reap "silo$k" || true
  done
  start_silos 3
  submit 1 again
  start_progress_monitor again 1 2 3
  await_end
  stop_progress_monitor
  check_campaign 1 again
}

reports_store_lost() { [[ $(api "$1" GET /api/v1/campaigns/reference) == *STORE_LOST* ]]; }

# The disk of Redis fills up, and space is freed later.
case_F14() {
  net_up 3
  mount_small_disk "$store_folder" 6
  store_up
  start_silos 3
  submit 1 reference
  start_progress_monitor reference 1 2 3
  await_percent 10
  log_event "disk of the store is filled"
  faults=1
  head -c 6M /dev/zero >"$store_folder/ballast" 2>/dev/null
  wait_until 60 has_exited store || record_failure "the store did not stop on a full disk"
  log_event "store stopped: $(tail -n 1 "$work/redis.log")"
  reap store || true
  sleep 3
  rm "$store_folder/ballast"
  store_up
  log_event "space freed, store is back"
  local event_ms=$last_event_ms
  await_end
  expect_max "recovery after the store's return in s" "$(to_seconds "$(recovery_ms "$event_ms")")" 15
  check_outage_logged
  check_reference_campaign 1
}
