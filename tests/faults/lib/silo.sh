# Starts and stops silo processes. Each has its own namespace, one worker and an HTTP API that requires a token.

silo_dll=${FAULTS_SILO:-src/ScenarioGrid.Silo/bin/Release/net11.0/ScenarioGrid.Silo.dll}
cli_dll=${FAULTS_CLI:-src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll}
switch_dll=tests/ScenarioGrid.DelaySwitch/bin/Release/net11.0/ScenarioGrid.DelaySwitch.dll
poison_dll=tests/ScenarioGrid.PoisonSilo/bin/Release/net11.0/ScenarioGrid.PoisonSilo.dll
workers=1
exit_seconds=15
# Exit codes that are accepted from a silo after SIGTERM.
accepted_exit_codes=0

# Creates an operator token. It is passed in files so that it never appears on a command line.
create_operator_token() {
  local token
  token=sg_$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
  (umask 077
    echo "Authorization: Bearer $token" >"$work/header"
    printf %s "$token" >"$work/token"
    echo "faults operator $(printf %s "$token" | sha256sum | cut -d' ' -f1) 2099-01-01T00:00:00Z" >"$work/tokens")
}

# start_silo SILO [WRAPPER...]: starts a silo. WRAPPER runs inside the namespace, and $launcher runs outside it.
# Profile-guided optimisation is off because many silos start on few processors.
start_silo() {
  local k=$1 ip
  ip=$(silo_ip "$k")
  shift
  spawn "silo$k" "$work/silo$k.log" "${launcher[@]}" ip netns exec "$net-$k" env \
    SCENARIOGRID_REDIS="$hub_ip:6379" SCENARIOGRID_ADDRESS="$ip" SCENARIOGRID_SILO_PORT=11111 \
    SCENARIOGRID_GATEWAY_PORT=30000 SCENARIOGRID_HTTP="http://$ip:8080" SCENARIOGRID_WORKERS="$workers" \
    SCENARIOGRID_TOKENS_FILE="$work/tokens" SCENARIOGRID_PORTS_UNSAFE=true SCENARIOGRID_CLUSTER_ID=faults \
    SCENARIOGRID_REQUESTS_PER_SECOND=10000 DOTNET_DbgEnableMiniDump=0 DOTNET_TieredPGO=0 \
    "$@" dotnet "$silo_dll"
}

# start_silos N: starts silos 1 to N and waits until all are ready.
start_silos() {
  local k
  for k in $(seq "$1"); do start_silo "$k"; done
  await_silos $(seq "$1")
}

await_silos() {
  local k
  for k in "$@"; do
    wait_until "${ready_seconds:-40}" is_ready "$k" ||
      abort "silo $k is not ready: $(tail -n 1 "$work/silo$k.log" | cut -c1-300)"
  done
}

is_ready() { "${hub[@]}" curl -sf --max-time 2 -o /dev/null "http://$(silo_ip "$1"):8080/health/ready"; }

# api SILO METHOD PATH [CURL_OPTION...]: prints the response body. Fails on an HTTP error status.
api() {
  local k=$1 method=$2 path=$3
  shift 3
  "${hub[@]}" curl -s --fail-with-body --max-time 10 -X "$method" -H "@$work/header" "$@" \
    "http://$(silo_ip "$k"):8080$path"
}

# terminate_silo SILO: sends SIGTERM, waits for the silo to exit and stores the time taken in $shutdown_ms.
terminate_silo() {
  local begin
  begin=$(now)
  signal TERM "silo$1"
  await_exit "$1"
  shutdown_ms=$(($(now) - begin))
}

# await_exit SILO: fails the case unless the silo exits in time with an accepted exit code.
await_exit() {
  local k=$1 code=0
  if ! wait_until "$exit_seconds" has_exited "silo$k"; then
    record_failure "silo $k did not exit within $exit_seconds s"
    signal KILL "silo$k"
  fi
  reap "silo$k" || code=$?
  [[ " $accepted_exit_codes " == *" $code "* ]] || record_failure "silo $k exited with code $code"
}

# A child that has exited is a zombie until it is reaped, and kill -0 would still find it.
has_exited() { ! [ -e "/proc/${pid_of[$1]}/stat" ] || grep -q '^State:.Z' "/proc/${pid_of[$1]}/status"; }

# Terminates all silos at the same time and checks that no process is left.
terminate_all_silos() {
  local name ending=()
  for name in $(printf '%s\n' "${!pid_of[@]}" | grep '^silo' | sort); do
    has_exited "$name" && { record_failure "$name exited unexpectedly"; reap "$name" || true; continue; }
    peak=$(peak_mb "$name")
    [ "$peak" -gt "$max_peak_mb" ] && max_peak_mb=$peak
    signal TERM "$name"
    ending+=("${name#silo}")
  done
  for name in "${ending[@]}"; do await_exit "$name"; done
  [ -z "$(list_orphans)" ] || record_failure "orphan processes: $(list_orphans | tr '\n' ' ')"
}
