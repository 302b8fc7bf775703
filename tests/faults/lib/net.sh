# Network namespaces: one for each silo, and a hub that contains the network bridge, the store and the client. Nothing
# is created in the host's namespace, so concurrent runs cannot clash on names or addresses.

net=sgf$$
hub=(ip netns exec "$net-hub")
hub_ip=10.231.0.254
silo_ip() { echo "10.231.0.$1"; }

# net_up N: connects silos 1 to N through a network bridge.
net_up() {
  local k
  for k in hub $(seq "$1"); do
    ip netns add "$net-$k"
    namespaces+=("$net-$k")
    ip -n "$net-$k" link set lo up
  done
  ip -n "$net-hub" link add br0 type bridge
  ip -n "$net-hub" address add "$hub_ip/24" dev br0
  ip -n "$net-hub" link set br0 up
  for k in $(seq "$1"); do
    ip -n "$net-hub" link add "p$k" type veth peer name eth0 netns "$net-$k"
    ip -n "$net-hub" link set "p$k" master br0 up
    ip -n "$net-$k" address add "$(silo_ip "$k")/24" dev eth0
    ip -n "$net-$k" link set eth0 up
  done
}

# net_up_switched N: like net_up, but uses a user-space switch that can delay frames.
net_up_switched() {
  local k
  for k in hub $(seq "$1"); do
    ip netns add "$net-$k"
    namespaces+=("$net-$k")
    ip -n "$net-$k" link set lo up
  done
  : >"$work/switch.rules"
  spawn switch "$work/switch.log" "${hub[@]}" dotnet "$switch_dll" --rules "$work/switch.rules" --seed "$seed" \
    taphub $(seq -f 'tap%g' "$1")
  wait_until 10 grep -q ready "$work/switch.log" || abort "the delay switch did not start: $(cat "$work/switch.log")"
  ip -n "$net-hub" address add "$hub_ip/24" dev taphub
  ip -n "$net-hub" link set taphub up
  for k in $(seq "$1"); do
    ip -n "$net-hub" link set "tap$k" netns "$net-$k"
    ip -n "$net-$k" address add "$(silo_ip "$k")/24" dev "tap$k"
    ip -n "$net-$k" link set "tap$k" up
  done
}

net_down() {
  local name
  for name in "${namespaces[@]}"; do ip netns delete "$name" 2>/dev/null; done
}

# Prints the IDs of processes that are still running in the namespace of a silo.
list_orphans() {
  local name
  for name in "${namespaces[@]}"; do [ "$name" = "$net-hub" ] || ip netns pids "$name"; done
}
