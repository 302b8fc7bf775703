# Chooses the silo that a fault hits: the campaign's coordinator for an odd seed, and another silo for an even one.

# The pause that is accepted when a coordinator is killed, frozen or cut off.
failover_seconds=15
# The time after a fault from which the throughput must have recovered.
recovery_seconds=10

aims_at_coordinator() { [ $((seed % 2)) -eq 1 ]; }
other_silos() { local k; for k in 1 2 3; do [ "$k" -eq "$1" ] || echo "$k"; done; }

# Sets $coordinator to the latest coordinator in the status of the monitored campaign. Fails if there was none yet.
find_coordinator() {
  coordinator=$(awk '$4 > 0 { silo = $4 } END { print silo + 0 }' "$work/progress")
  [ "$coordinator" -gt 0 ]
}
await_coordinator() { wait_until 30 find_coordinator || abort "the status names no coordinator"; }

# Sets $target to one of three silos.
pick_target() {
  await_coordinator
  target=$coordinator
  aims_at_coordinator || target=$(((coordinator + RANDOM % 2) % 3 + 1))
  log_event "silo $coordinator coordinates, and silo $target is the target"
}

# allow_failover SILO: relaxes the bounds if this silo, which is about to be lost, is the coordinator.
allow_failover() {
  await_coordinator
  [ "$1" -ne "$coordinator" ] || stall_bound=$failover_seconds recovery_seconds=$failover_seconds
}

# Submits the reference campaign to three silos, picks the target and monitors the campaign through the other two.
start_reference_campaign() {
  submit $((RANDOM % 3 + 1)) reference
  start_progress_monitor reference 1 2 3
  pick_target
  stop_progress_monitor
  start_progress_monitor reference $(other_silos "$target")
}

# start_reference_campaign_for TARGET: the same for a given target. The silo that accepts a campaign usually becomes
# its coordinator, because it asks for tasks first.
start_reference_campaign_for() {
  local gateway=$1
  aims_at_coordinator || gateway=$(($1 % 3 + 1))
  submit "$gateway" reference
  start_progress_monitor reference $(other_silos "$1")
  await_coordinator
  note="$note target=$1 coordinator=$coordinator"
}
