# Functions shared by the deployment tests.

fail() {
  echo "FAIL: $*" >&2
  exit 1
}

# Prints a loopback port that has no listener. It is below the range that the kernel assigns to outgoing connections.
free_port() {
  local port
  while :; do
    port=$((12000 + RANDOM % 18000))
    (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

# wait_for PID COMMAND...: repeats the command until it succeeds. Returns 1 if the process exits first.
# The time limit only guards against a hang.
wait_for() {
  local pid=$1
  local deadline=$((SECONDS + 600))
  shift
  until "$@" >/dev/null 2>&1; do
    kill -0 "$pid" 2>/dev/null || return 1
    [ "$SECONDS" -lt "$deadline" ] || fail "still waiting after 10 minutes for: $*"
    sleep 0.2
  done
}

new_password() { head -c 32 /dev/urandom | sha256sum | cut -c 1-64; }
