#!/usr/bin/env bash
# image.sh [PUBLISHED]: tests the deployed system without a container engine.
#
# It runs the build stage of deploy/Dockerfile on the files that .dockerignore admits, unless PUBLISHED names a folder
# with its output. It starts Redis and one silo with the users, settings and limits of docker-compose.yml, runs two
# campaigns, opens every page, restarts everything and finds the campaigns intact. It needs root for mounts and users,
# and a Release build of this checkout, with which it compares the engine version.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
[ "$(id -u)" -eq 0 ] || fail "this test needs root"

# Not below /tmp, which is replaced for each process.
work=$(mktemp -d -p /var/tmp)
chmod 755 "$work"
redis=
silo=
clean_up() {
  local code=$?
  [ -z "$silo$redis" ] || kill -KILL $silo $redis 2>/dev/null || true
  [ "$code" -eq 0 ] || tail -n 30 "$work"/*.log >&2
  rm -rf "$work"
}
trap clean_up EXIT
step() { echo "[${SECONDS}s] $*"; }

# Copies what .dockerignore admits into a folder. It supports only the kinds of pattern that the file uses.
create_build_context() {
  local pattern
  local included=()
  local excluded=()
  while read -r pattern; do
    case $pattern in
      '' | '#'* | '*') ;;
      '!'*) included+=("${pattern#!}") ;;
      '**/'*) excluded+=("--exclude=${pattern#\*\*/}") ;;
      *) fail ".dockerignore: this test does not support the pattern '$pattern'" ;;
    esac
  done <.dockerignore
  mkdir "$1"
  tar -c "${excluded[@]}" "${included[@]}" | tar -x -C "$1"
}

# Changes code that determines no simulated value. Neither this, nor another folder or other build options, may change
# the engine version.
change_presentation() {
  local project
  echo 'body { margin: 1px; }' >>"$1/src/ScenarioGrid.Reporting/Html/Assets/report.css"
  for project in Reporting Web; do
    echo "namespace ScenarioGrid.$project; internal sealed class Added;" >"$1/src/ScenarioGrid.$project/Added.cs"
  done
}

check_engine_version() {
  local expected actual
  expected=$(dotnet src/ScenarioGrid.Cli/bin/Release/net10.0/ScenarioGrid.Cli.dll version -o json | jq -er .version)
  actual=$(api ada /campaigns/large | jq -er .engine)
  # A silo appends the hash of its analysis code.
  [ "${actual%.*}" = "$expected" ] || fail "the image has the engine $actual, but this checkout has $expected"
}

# Runs the COPY and RUN instructions of the Dockerfile's first stage, with $work/app in place of /app.
run_build_stage() (
  create_build_context "$work/context"
  change_presentation "$work/context"
  stage=$(awk '/^FROM /{ stages++ } stages == 1' deploy/Dockerfile)
  TARGETARCH=$(dpkg --print-architecture)
  # The build of the solution runs the analyzers.
  export TARGETARCH RunAnalyzers=false MSBUILDDISABLENODEREUSE=1 DOTNET_TieredPGO=0
  # Without the compiler server, the build takes several times as long. The server must not outlive this test.
  trap 'dotnet build-server shutdown --vbcscompiler >/dev/null || true' EXIT
  mkdir "$work/source"
  cd "$work/source"
  # Without -r, read joins continued lines.
  while read instruction arguments; do
    case $instruction in
      COPY)
        read -ra paths <<<"$arguments"
        mkdir -p "${paths[-1]}"
        for path in "${paths[@]:0:${#paths[@]}-1}"; do
          cp -r "$work/context/${path/%\//\/.}" "${paths[-1]}"
        done
        ;;
      RUN) sh -c "${arguments//-o \/app/-o $work/app}" </dev/null ;;
      ENV) export $arguments ;;
      '' | '#'* | FROM | ARG | WORKDIR) ;;
      *) fail "deploy/Dockerfile: this test does not support $instruction" ;;
    esac
  done <<<"$stage"
)

# compose_block NAME: prints the lines below a key of docker-compose.yml.
compose_block() {
  awk -v key="$1:" '$1 == key && $2 !~ /^[^&]/ && !done { indent = match($0, /[^ ]/); inside = 1; next }
    inside && NF && match($0, /[^ ]/) <= indent { inside = 0; done = 1 } inside' docker-compose.yml
}

# compose_value BLOCK KEY: prints a value without quotes and brackets.
compose_value() { compose_block "$1" | sed -n "s/^ *$2: //p" | tr -d '"[]' | grep . || fail "no $2 in $1"; }

# confine BLOCK COMMAND...: replaces this shell with a command that has the user, the /tmp and the secret of a service.
# The user owns nothing else, which stands in for the read-only root file system.
confine() {
  local user tmpfs
  user=$(compose_value "$1" user)
  tmpfs=$(compose_value "$1" tmpfs)
  cd /
  exec unshare --mount sh -ec '
    mount -t tmpfs -o "$1" tmpfs /tmp
    mount -t tmpfs -o mode=755 tmpfs /run
    install -D -m 444 "$2" /run/secrets/redis-password
    install -m 444 /dev/null /run/secrets/connections
    shift 2
    exec setpriv --clear-groups --no-new-privs "$@"' \
    sh "${tmpfs#/tmp:}" "$work/password" --reuid "${user%:*}" --regid "${user#*:}" "${@:2}"
}

start_redis() {
  confine redis sh "$work/redis/start.sh" /run/secrets/redis-password "$work/data" /tmp \
    --port "$redis_port" --bind 127.0.0.1 >>"$work/redis.log" 2>&1 &
  redis=$!
  wait_for "$redis" sh deploy/redis/health.sh "$work/password" scenariogrid "$redis_port" || fail "Redis did not start"
}

start_silo() {
  local settings image_settings
  mapfile -t settings < <(compose_block x-silo-settings | sed -n 's/^ *\([A-Z_]*\): "\?\([^"$]*\)"\?$/\1=\2/p')
  mapfile -t image_settings < <(awk '/^FROM /{ stages++ } stages == 2 && $1 == "ENV" { print $2 }' deploy/Dockerfile)
  # In a container, .NET limits its heap to 75 % of the memory limit. Only addresses and paths differ from the file.
  confine x-silo env -i "${image_settings[@]}" "${settings[@]}" HOME=/nonexistent DOTNET_ROOT="$dotnet_root" \
    DOTNET_PROCESSOR_COUNT="$(compose_value x-silo cpus)" DOTNET_GCHeapHardLimit="$(printf %x $((memory * 3 / 4)))" \
    "$work/app/ScenarioGrid.Silo" --redis "127.0.0.1:$redis_port" --http "$url" --silo-port 0 --gateway-port 0 \
    --tokens-file "$work/tokens" >>"$work/silo.log" 2>&1 &
  silo=$!
  wait_for "$silo" curl -fsS "$url/health/ready" || fail "the silo did not start"
  "$work/app/ScenarioGrid.Silo" --health "$url/health/live" || fail "the image's health check fails"
}

stop_all() {
  local peak threads written
  peak=$(awk '/^VmHWM/ { print $2 * 1024 }' "/proc/$silo/status")
  threads=$(awk '/^Threads/ { print $2 }' "/proc/$silo/status")
  written=$(du -sk "/proc/$silo/root/tmp/" | cut -f 1)
  step "the silo used $((peak >> 20)) MiB of memory, $threads threads and $written KiB of /tmp"
  [ "$peak" -le "$memory" ] || fail "the silo exceeded its memory limit"
  [ "$threads" -le "$(compose_value x-silo pids_limit)" ] || fail "the silo exceeded its limit of threads"
  [ "$written" -lt 1024 ] || fail "pages must not use the temporary space, which all owners share"

  kill -TERM "$silo"
  wait "$silo" || fail "the silo ended with exit code $? on SIGTERM"
  silo=
  ! grep -i 'unhandled exception' "$work/silo.log" || fail "the silo ended with an unhandled exception"
  kill -TERM "$redis"
  wait "$redis" || fail "Redis ended with exit code $? on SIGTERM"
  redis=
}

# api OWNER PATH [OPTION...] and page OWNER PATH: print a response. They repeat a request that was rate limited.
api() { curl -fsS --retry 5 -H "Authorization: Bearer sg_$1" "${@:3}" "$url/api/v1$2"; }
page() {
  local status
  status=$(curl -sS --retry 5 -b "$work/$1.cookies" -o "$work/page" -w '%{http_code}' "$url$2")
  [ "$status" = 200 ] || fail "$2 returned $status to $1: $(head -c 300 "$work/page")"
  cat "$work/page"
}

has_ended() { api "$1" "/campaigns/$2" | jq -e '.state != "running" and .state != "auditing"'; }

# run_campaign OWNER ID STEPS: runs 100 x STEPS configurations of tests/faults/reference.yaml.
run_campaign() {
  sed -e 's/^paths: .*/paths: 8/' -e 's/tick: 2m/tick: 10m/' -e 's/from: 6m, to: 60m/from: 10m, to: 100m/' \
    -e "s/steps: 50/steps: $3/" tests/faults/reference.yaml |
    api "$1" "/campaigns?id=$2&blockPaths=8" --data-binary @- >/dev/null
  wait_for "$silo" has_ended "$1" "$2" || fail "the silo ended during the campaign $2"
  api "$1" "/campaigns/$2" | jq -e '.state == "completed" and .failed == 0' >/dev/null || fail "$2 did not complete"
}

# Opens the pages of both campaigns, all other pages, and every page, script and style that they refer to.
open_every_page() {
  local path
  local paths=(/ /login /what-if '/what-if?source=run/large' /what-if/completions.json /cluster
    '/compare?a=large&b=small'
    /runs/large{,/report,/replay})
  for path in "${paths[@]}"; do
    page ada "$path"
  done >"$work/pages"
  grep -oE '(href|src)="/[^"?#]*' "$work/pages" | cut -d '"' -f 2 | sort -u >"$work/links"
  while read -r path; do
    page ada "$path" >/dev/null
  done <"$work/links"
  step "opened ${#paths[@]} pages and $(wc -l <"$work/links") links"
}

# Prints what must survive a restart. A report is made from results that were checked against the campaign's hash.
fingerprint() {
  api ada /campaigns/large | jq -ec '[.state, .done, .resultHash] | select(.[2] != null)'
  api bob /campaigns/small | jq -ec '[.state, .done, .resultHash] | select(.[2] != null)'
  page ada /runs/large/report | grep -c 'id="summary"'
  page bob /runs/small/report | grep -c 'id="summary"'
  page ada '/compare?a=large&b=small' | sha256sum
}

if [ $# -gt 0 ]; then
  cp -r "$1" "$work/app"
else
  step "publishing the silo from the build context"
  run_build_stage >"$work/build.log" 2>&1
fi

memory=$(compose_value x-silo mem_limit | tr a-z A-Z | numfmt --from=iec)
dotnet_root=$(dirname "$(readlink -f "$(command -v dotnet)")")
redis_port=$(free_port)
cp -r deploy/redis "$work/redis"
chmod -R a+rX "$work/redis" "$work/app"
install -d -o "$(compose_value redis user | cut -d : -f 1)" "$work/data"
new_password >"$work/password"
for owner in ada:operator bob:submitter; do
  echo "${owner/:/ } $(printf "sg_%s" "${owner%:*}" | sha256sum | cut -c 1-64) 2999-01-01T00:00:00Z"
done >"$work/tokens"
chmod 644 "$work/tokens"

step "starting Redis and the silo"
start_redis
url=http://127.0.0.1:$(free_port)
start_silo
for owner in ada bob; do
  curl -fsS -c "$work/$owner.cookies" -d "token=sg_$owner" "$url/login"
done

step "running campaigns of 1,100 and 200 configurations"
run_campaign ada large 11
run_campaign bob small 2
check_engine_version
step "opening every page"
open_every_page
fingerprint >"$work/before"

step "restarting everything"
stop_all
start_redis
start_silo
fingerprint >"$work/after"
diff "$work/before" "$work/after" || fail "the campaigns changed over the restart"
stop_all
step "the campaigns and the logins survived the restart"
