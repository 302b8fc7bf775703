# Network faults: broken links, one-way partitions, packet loss and delay.

# The link of one silo goes down and comes back.
case_F07() {
  local length lengths=(20 70)
  start_cluster 3
  start_reference_campaign
  allow_failover "$target"
  [ "$cells" -ge 2000 ] || lengths=($((recovery_seconds + 3)))
  for length in "${lengths[@]}"; do
    await_percent 10
    link_down "$target"
    local event_ms=$last_event_ms
    sleep "$length"
    link_up "$target"
    check_throughput "$event_ms" "${recovery_seconds}000" "${length}000"
    wait_until 20 has_exited "silo$target" || record_failure "silo $target did not exit after it was declared dead"
    restart_if_exited "$target"
    await_silos "$target"
  done
  supervise_until_end
  check_reference_campaign "$(other_silos "$target" | head -n 1)"
}

# A one-way partition between two silos, first in one direction and then in the other.
case_F08() {
  local pair one two
  start_cluster 3
  start_reference_campaign
  one=$target two=$(other_silos "$target" | grep -vx "$coordinator" | head -n 1)
  await_percent 5
  for pair in 1 2; do
    partition_one_way "$two" "$one"
    local event_ms=$last_event_ms
    sleep 30
    restore_network
    check_throughput "$event_ms" 15000 30000
    check_partition_warning "$two" "$one"
    read -r one two <<<"$two $one"
    sleep 3
  done
  supervise_until_end
  check_reference_campaign 3
}

# Checks that one of two silos logged a warning that names the other. Orleans logs each probe without a response.
check_partition_warning() {
  has_warned_about "$1" "$2" || has_warned_about "$2" "$1" ||
    record_failure "neither silo $1 nor silo $2 logged a warning about the other"
}

# has_warned_about SILO OTHER: succeeds if the log of SILO contains a warning with the address of OTHER.
has_warned_about() { grep -i warn "$work/silo$1.log" | grep -F "$(silo_ip "$2"):" >/dev/null; }

# One silo is isolated from the other silos but still reaches the store.
case_F09() {
  start_cluster 3
  start_reference_campaign
  await_percent 10
  allow_failover "$target"
  isolate_from_peers "$target"
  local event_ms=$last_event_ms
  sleep 25
  check_fenced "$target"
  check_partition_warning "$target" $((target % 3 + 1))
  restore_network
  check_throughput "$event_ms" 15000 25000
  supervise_until_end
  check_reference_campaign 3
}

# Checks that a silo stopped taking work after the other silos declared it dead.
check_fenced() {
  grep -Eq 'the silo is fenced|stopping with exit code 70' "$work/silo$1.log" || record_failure "silo $1 did not fence itself"
}

# Prints the number of silos that logged that they were declared dead.
count_evictions() {
  grep -l 'declared this silo dead\|stopping with exit code 70' "$work"/silo?.log | wc -l
}

# Packet loss and then delay on every link, injected by the user-space switch.
case_F10() {
  net_up_switched 3
  store_up
  start_silos 3
  local baseline_ms id rule look_ups
  submit 1 plain
  start_progress_monitor plain 1 2 3
  await_end
  stop_progress_monitor
  baseline_ms=$(duration_ms)
  check_campaign 1 plain
  for rule in loss=0.05 loss=0.10 'delay=80 jitter=20'; do
    echo "* * $rule" >"$work/switch.next"
    mv "$work/switch.next" "$work/switch.rules"
    faults=$((faults + 1))
    sleep 0.3
    log_event "$rule: $("${hub[@]}" ping -c 20 -i 0.05 -q "$(silo_ip 1)" | tail -n 2 | tr '\n' ' ')"
    id=line$faults
    submit 1 "$id"
    start_progress_monitor "$id" 1 2 3
    await_end
    stop_progress_monitor
    stall=$(stall_ms)
    expect_max "longest stall with $rule in s" "$(to_seconds "$stall")" "$stall_bound"
    check_campaign 1 "$id"
    if [[ $rule == delay=* ]]; then
      # A delay adds time for each round trip of 160 ms, however fast the CPU is. Scheduling may need 250. Besides,
      # each of the three workers looks for stored values once per task.
      look_ups=$(jq '(.done + .cases) / 3 | floor' <<<"$counts")
      expect_max "round trips added by $rule" "$((($(duration_ms) - baseline_ms) / 160))" $((250 + look_ups))
    else
      expect_max "time with $rule, % of the fault-free time" "$(percent_of "$(duration_ms)" "$baseline_ms")" 300
    fi
    [ "$rule" != loss=0.05 ] || expect_equal "silos evicted at 5 % loss" "$(count_evictions)" 0
    : >"$work/switch.rules"
    sleep 1
  done
}

# Prints the time from the first completed cell to the end of the campaign.
duration_ms() {
  awk '$2 > 0 && !t { t = $1 } { e = $1 } $3 == "completed" { exit } END { print e - t }' "$work/progress"
}
