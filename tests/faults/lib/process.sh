# Tracks processes by name. A case only signals processes that it started.

declare -A pid_of

# spawn NAME LOG PROGRAM...: starts a background process. PROGRAM must be an executable and not a shell function, so
# that signals reach it.
spawn() {
  local name=$1 log=$2
  shift 2
  "$@" >>"$log" 2>&1 </dev/null &
  pid_of[$name]=$!
}

is_alive() { kill -0 "${pid_of[$1]:-0}" 2>/dev/null && [ -n "${pid_of[$1]:-}" ]; }

# signal SIGNAL NAME: sends a signal to a process.
signal() { kill "-$1" "${pid_of[$2]}"; }

# reap NAME: waits for a process to exit and returns its exit code.
reap() {
  local code=0
  wait "${pid_of[$1]}" 2>/dev/null || code=$?
  unset "pid_of[$1]"
  return "$code"
}

kill_all() {
  local name
  for name in "${!pid_of[@]}"; do
    kill -CONT "${pid_of[$name]}" 2>/dev/null
    kill -KILL "${pid_of[$name]}" 2>/dev/null
    wait "${pid_of[$name]}" 2>/dev/null
    unset "pid_of[$name]"
  done
}

# wait_until SECONDS COMMAND...: retries the command five times a second until it succeeds or the time is up.
wait_until() {
  local end=$(($(now) + $1 * 1000))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$(now)" -lt "$end" ] || return 1
    sleep 0.2
  done
}

# Prints the time of a monotonic clock in milliseconds.
now() {
  local up rest
  read -r up rest </proc/uptime
  up=${up/./}
  echo $((10#$up * 10))
}

peak_mb() { awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/${pid_of[$1]}/status"; }
