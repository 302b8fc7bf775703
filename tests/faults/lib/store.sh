# The job store is Debian's Redis. It runs in the hub (see net.sh) and syncs every write to its append-only file.

store_folder=$work/redis

store_up() {
  mkdir -p "$store_folder"
  local options=(--bind "$hub_ip" 127.0.0.1 --port 6379 --protected-mode no --dir "$store_folder" --daemonize no
    --appendonly yes --appendfsync always --save '' --maxmemory-policy noeviction)
  spawn store "$work/redis.log" "${hub[@]}" redis-server "${options[@]}"
  wait_until 30 store_responds || abort "redis-server did not start: $(tail -n 2 "$work/redis.log")"
}

store() { "${hub[@]}" timeout 5 redis-cli -h 127.0.0.1 "$@"; }

store_responds() { [ "$(store ping 2>/dev/null)" = PONG ]; }

# Prints the number of scripts that Redis has run since its statistics were reset.
count_scripts() { store info commandstats | awk -F '[=,]' '/^cmdstat_eval/ { n += $2 } END { print n + 0 }'; }

store_kill() { signal KILL store; reap store || true; }
