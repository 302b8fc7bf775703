#!/usr/bin/env bash
# Checks that each fault injection really causes its fault. Otherwise the fault cases would prove nothing.
# usage: tests/faults/injections.sh
set -uo pipefail
cd "$(dirname "$0")/../.."
case_id=injections seed=1 cells=0
work=$(mktemp -d "${TMPDIR:-/tmp}/faults.XXXXXX")
for script in tools process net store inject silo campaign report end; do . "tests/faults/lib/$script.sh"; done
trap cleanup EXIT
trap 'exit 1' INT TERM
require_tools
require_namespaces

check() { if "${@:2}"; then echo "ok   $1"; else record_failure "$1"; fi; }
not() { ! "$@"; }
reaches() { ip netns exec "$net-$1" ping -c 1 -W 1 -q "$2" >/dev/null; }
reaches_store() { ip netns exec "$net-$1" timeout 1 redis-cli -h "$hub_ip" ping >/dev/null; }
ping_from() { ip netns exec "$net-$1" ping -c "$3" -i 0.02 -W 1 -q "$2"; }
loss_percent() { ping_from 1 "$(silo_ip 2)" 200 | sed -n 's/.* \([0-9.]*\)% packet loss.*/\1/p'; }
round_trip_ms() { ping_from 1 "$(silo_ip 2)" 50 | sed -n 's|^rtt[^=]*= [^/]*/\([^.]*\).*|\1|p'; }
between() { awk -v v="$1" -v a="$2" -v b="$3" 'BEGIN { print "     " v; exit !(v >= a && v <= b) }'; }
frames_received() { ip -n "$net-$1" -j -s link show eth0 | jq '.[0].stats64.rx.packets'; }

net_up 3
one=$(silo_ip 1) two=$(silo_ip 2)
check "silos reach each other and the hub" eval 'reaches 1 $two && reaches 1 $hub_ip'
link_down 2
check "a link that is down blocks all traffic" not reaches 1 "$two"
link_up 2
check "a restored link works again" wait_until 5 reaches 1 "$two"
isolate_from_peers 2
check "an isolated silo is unreachable for its peers" not reaches 1 "$two"
check "an isolated silo still reaches the hub" reaches 2 "$hub_ip"
restore_network
partition_one_way 2 1
before_2=$(frames_received 2)
check "a one-way partition drops the reply" not reaches 1 "$two"
check "a one-way partition delivers the request" test "$(frames_received 2)" -gt "$before_2"
check "a one-way partition does not affect other silos" reaches 3 "$two"
restore_network
drop_frames 10
check "10 % of the frames are lost each way" between "$(loss_percent)" 10 30
restore_network

store_up
isolate_from_store 2
check "a silo that is isolated from the store does not reach it" not reaches_store 2
check "its peers still reach it and the store" eval 'reaches 1 $two && reaches_store 1'
restore_network
store set key kept >/dev/null
store_kill
check "a killed store does not respond" not store_responds
store_up
check "a restarted store keeps acknowledged writes" test "$(store get key)" = kept
mount_small_disk "$work/small" 1
check "a full disk rejects writes" not eval 'head -c 2M /dev/zero >"$work/small/file" 2>/dev/null'
spawn sleeper "$work/sleeper.log" sleep 60
signal STOP sleeper
check "SIGSTOP suspends a process" wait_until 5 grep -q '^State:.T' "/proc/${pid_of[sleeper]}/status"
kill_all
net_down
namespaces=()

net_up_switched 2
check "silos reach each other through the switch" reaches 1 "$two"
delay_frames 80 20
sleep 0.5
check "frames are delayed by 80 ms each way" between "$(round_trip_ms)" 150 185
echo '* * loss=0.2' >"$work/switch.rules"
sleep 0.5
check "the switch loses 20 % each way" between "$(loss_percent)" 24 48
kill_all
[ ${#failures[@]} -eq 0 ]
