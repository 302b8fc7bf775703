# Functions that inject faults and undo them.

kill_silo() { log_event "kill -9 silo $1"; faults=$((faults + 1)); signal KILL "silo$1"; reap "silo$1" || true; }
suspend_silo() { log_event "SIGSTOP silo $1"; faults=$((faults + 1)); signal STOP "silo$1"; }
resume_silo() { log_event "SIGCONT silo $1"; signal CONT "silo$1"; }

link_down() { log_event "link of silo $1 down"; faults=$((faults + 1)); ip -n "$net-hub" link set "p$1" down; }
link_up() { log_event "link of silo $1 up"; ip -n "$net-hub" link set "p$1" up; }

nft_bridge() { "${hub[@]}" nft "$@"; }
create_drop_chain() { nft_bridge 'add table bridge f; add chain bridge f c1 { type filter hook forward priority 0; }'; }
# partition_one_way FROM TO: drops frames from silo FROM to silo TO. The reverse direction keeps working.
partition_one_way() {
  log_event "silo $1 no longer reaches silo $2"
  faults=$((faults + 1))
  create_drop_chain
  nft_bridge "add rule bridge f c1 iifname p$1 oifname p$2 drop"
}
# isolate_from_peers SILO: blocks traffic between a silo and the other silos. The store and clients still reach it.
isolate_from_peers() {
  log_event "silo $1 is isolated from its peers"
  faults=$((faults + 1))
  create_drop_chain
  nft_bridge "add rule bridge f c1 iifname p$1 drop; add rule bridge f c1 oifname p$1 drop"
}
# isolate_from_store SILO: blocks a silo's traffic to Redis. Its peers and clients still reach it.
isolate_from_store() {
  log_event "silo $1 no longer reaches the store"
  faults=$((faults + 1))
  nft_bridge "add table bridge f; add chain bridge f c2 { type filter hook input priority 0; }
    add rule bridge f c2 iifname p$1 tcp dport 6379 drop"
}
restore_network() { log_event "network restored"; nft_bridge 'delete table bridge f'; }

# drop_frames PERCENT: randomly drops this share of the frames between all namespaces, including the hub.
drop_frames() {
  log_event "$1 % of all frames are lost"
  faults=$((faults + 1))
  nft_bridge 'add table bridge f
    add chain bridge f c1 { type filter hook forward priority 0; }
    add chain bridge f c2 { type filter hook input priority 0; }
    add chain bridge f c3 { type filter hook output priority 0; }'
  local chain
  for chain in c1 c2 c3; do nft_bridge "add rule bridge f $chain numgen random mod 100 < $1 drop"; done
}

# delay_frames MILLISECONDS JITTER: delays every frame. Requires net_up_switched.
delay_frames() {
  log_event "frames are delayed by $1 ms with $2 ms of jitter"
  faults=$((faults + 1))
  echo "* * delay=$1 jitter=$2" >"$work/switch.next"
  mv "$work/switch.next" "$work/switch.rules"
}

# create_cgroup CONTROLLER FILE VALUE: creates a cgroup (version 1) and sets one limit. See use_cgroups.
create_cgroup() {
  local folder=/sys/fs/cgroup/$1/$net
  [ -d "/sys/fs/cgroup/$1" ] || abort "control group $1 of version 1 is not mounted"
  mkdir -p "$folder"
  echo "$3" >"$folder/$2"
  groups+=("$folder")
}

# mount_small_disk FOLDER MEGABYTES: mounts a file system of limited size.
mount_small_disk() {
  mkdir -p "$1"
  mount -t tmpfs -o "size=$2m" none "$1" || abort "cannot mount a tmpfs"
  mounts+=("$1")
}
