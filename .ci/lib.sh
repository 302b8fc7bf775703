# shellcheck shell=bash
# The steps that .ci/run and .ci/nightly share. Each lists its stages in all_stages, defines a function stage_NAME for
# each, and sources this file with its own arguments.
set -uo pipefail
script=$(realpath "$0")
cd "$(dirname "$script")/.." && exec </dev/null # no step may wait for input

declare -A is_selected
usage() { sed -n '3,/^all_stages=/s/^# //p' "$script"; }
[ $# -gt 0 ] || set -- "${all_stages[@]}"
for stage in "$@"; do
  if [ "$stage" = -h ] || [ "$stage" = --help ]; then
    usage
    exit
  elif ! grep -qxF -e "$stage" <(printf '%s\n' "${all_stages[@]}"); then
    { echo "unknown stage '$stage'"; usage; } >&2
    exit 64
  fi
  is_selected[$stage]=yes
done

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
unset SCENARIOGRID_LONG_TESTS
# Many short-lived processes share few cores. Directory.Build.props and tests/tests.runsettings explain these settings.
# The README's main command and the silo of the image run without them.
tuning=(DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0
  SCENARIOGRID_MAP=0)
export "${tuning[@]}"
# No check may depend on what an earlier one has simulated.
export SCENARIOGRID_REUSE=0
# Tests on market data that the repository may not contain are skipped unless SCENARIOGRID_DATA names its folder.
if [ -z "${SCENARIOGRID_DATA:-}" ] && [ -d ../shared/data ]; then
  SCENARIOGRID_DATA=$(cd ../shared/data && pwd)
  export SCENARIOGRID_DATA
fi

passed=0
failed=0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failures=$work/failures # repeated at the end, because CI systems shorten long logs
touch "$failures"

# check NAME COMMAND...: counts one pass or failure, and fails if the command does.
check() {
  local name=$1 started=$SECONDS
  shift
  if "$@"; then
    passed=$((passed + 1))
    echo "ok   $name ($((SECONDS - started)) s)"
  else
    failed=$((failed + 1))
    echo "FAIL $name" | tee -a "$failures"
    return 1
  fi
}

# require NAME COMMAND...: checks a prerequisite that several stages share. Later calls repeat the first result.
declare -A prerequisites
require() {
  if [ -z "${prerequisites[$1]:-}" ]; then
    check "$@"
    prerequisites[$1]=$?
  fi
  return "${prerequisites[$1]}"
}

# as_root COMMAND...: runs a step that installs packages or needs mounts or network namespaces.
as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  else
    # Root keeps its own home folder, so that it leaves no files in the user's NuGet cache.
    sudo --preserve-env --set-home env "PATH=$PATH:/usr/sbin:/sbin" "$@"
  fi
}

# install_tools COMMAND...: installs the Debian packages of the commands that are missing.
install_tools() {
  local tool missing=()
  for tool in "$@"; do
    command -v "$tool" >/dev/null || case $tool in
      ip) missing+=(iproute2) ;;
      pgrep) missing+=(procps) ;;
      chromium*) missing+=("$tool" fonts-dejavu-core) ;;
      *) missing+=("$tool") ;;
    esac
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  as_root apt-get update >/dev/null
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}" >/dev/null
}

require_tools() { require "installed: $*" install_tools "$@"; }

# Debian and Ubuntu have older versions of Node.js, so it comes from conda-forge unless the machine has it.
install_node() {
  has_node() { node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' 2>/dev/null; }
  has_node && return
  # The subshell contains the exit of a failed installation.
  (. tests/deploy/lib.sh && require_programs "$work/node" node:nodejs=26.10.0) && PATH=$work/node/bin:$PATH && has_node
}

require_node() { require "installed: Node.js 26" install_node; }

# The headless shell opens pages faster than the full browser, but Ubuntu has no package of it.
install_browser() {
  if grep -qx ID=debian /etc/os-release && install_tools chromium-headless-shell; then
    return
  fi
  install_tools chromium
}

# retry_download COMMAND...: repeats an installation that fails or stalls. npm can wait for a download indefinitely.
retry_download() {
  for _ in 1 2 3; do
    timeout --kill-after 5s 5m "$@" && return
  done
}

require_site() {
  require_node && require "installed: the site's packages" retry_download npm ci --prefix site
}

# The launcher builds on its first use, which must precede the precompilation.
require_build() {
  require "restore in locked mode" dotnet restore --locked-mode &&
    require "build with warnings as errors" dotnet build -c Release --no-restore &&
    require "the launcher builds the tool" ./scenariogrid version
}

# Adds the browser tests and precompiles the build. A later build would undo both.
require_long_build() {
  require_build || return
  export SCENARIOGRID_LONG_TESTS=1
  require "build the browser tests" \
    dotnet build -c Release -p:RestoreLockedMode=true --no-dependencies tests/ScenarioGrid.Cli.Tests &&
    require_tools redis-server curl jq && require "precompile the build" .ci/precompile "$work/precompiled"
}

# count_tests FILE COUNTER: prints a counter of a .trx file.
count_tests() { sed -n "s/.*<Counters [^>]* $2=\"\([0-9]*\)\".*/\1/p" "$1" | grep -m 1 . || echo 0; }

# run_tests NAME COMMAND...: runs a "dotnet test" command and counts its tests. The results stay in the folder $results.
# Test projects start in the order of the solution. It lists the slowest first, so that no core idles at the end.
run_tests() {
  local failed_before=$failed file exit_code
  results=$PWD/artifacts/test-results/$1
  rm -rf "$results"
  timeout "${test_timeout:-55m}" "${@:2}" --logger trx --results-directory "$results" \
    --blame-hang-timeout "${hang_timeout:-5m}" --blame-hang-dump-type none | tee "$work/tests"
  exit_code=${PIPESTATUS[0]}
  grep -A 6 '^  Failed ' "$work/tests" | cut -c 1-300 >>"$failures"
  for file in "$results"/*.trx; do
    [ -e "$file" ] || continue
    passed=$((passed + $(count_tests "$file" passed)))
    failed=$((failed + $(count_tests "$file" failed) + $(count_tests "$file" error)))
  done
  check "no test hung, and no test process was lost" test "$exit_code" -eq 0 -o "$failed" -gt "$failed_before"
  check "every test project ran" \
    test "$(find "$results" -name '*.trx' | wc -l)" -eq "$(find tests -name '*.Tests.csproj' | wc -l)"
  check "no test on the local chain was skipped" none_skipped_for 'contracts/install\.sh'
  [ -z "${SCENARIOGRID_DATA:-}" ] || check "no test on real data was skipped" none_skipped_for SCENARIOGRID_DATA
}

# run_long_tests NAME FILTER: runs tests on the precompiled build, with Redis and a browser.
run_long_tests() {
  require "installed: Chromium" install_browser && require_long_build || return
  run_tests "$1" dotnet test -c Release --no-build --filter "$2"
  check "no browser test was skipped" none_skipped_for Chromium
  return 0
}

has_passed() { grep -qs "testName=\"[^\"]*$1[^>]*outcome=\"Passed\"" "$results"/*.trx; }
none_skipped_for() { ! grep -qs "<Message>.*$1" "$results"/*.trx; }

print_time() { printf '%-10s %3d min %02d s  %s\n' "$1" $(($2 / 60)) $(($2 % 60)) "${3:-}"; }

# run_stages STAGE...: runs those of the stages that are selected, one after the other.
run_stages() {
  local stage stage_started failed_before_stage result
  for stage in "$@"; do
    [ -n "${is_selected[$stage]:-}" ] || continue
    printf '\n== %s (at %d s)\n' "$stage" "$SECONDS"
    stage_started=$SECONDS
    failed_before_stage=$failed
    result=ok
    "stage_$stage" || result="not run, because a prerequisite failed"
    [ "$failed" -eq "$failed_before_stage" ] || result="$((failed - failed_before_stage)) failed"
    print_time "$stage" $((SECONDS - stage_started)) "$result" >>"$work/times"
  done
}

# run_beside STAGE OTHER...: runs a stage at the same time as the others, and prints its output after theirs.
run_beside() {
  local log=$work/$1.log counts=$work/$1.counts more_passed=0 more_failed=1
  if [ -z "${is_selected[$1]:-}" ] || [ -z "${is_selected[$2]:-}" ]; then
    run_stages "$@"
    return
  fi
  (
    trap - INT # A background job would ignore Ctrl+C.
    passed=0
    failed=0
    run_stages "$1"
    echo "$passed $failed" >"$counts"
  ) >"$log" 2>&1 &
  local job=$!
  run_stages "${@:2}"
  wait "$job"
  cat "$log"
  read -r more_passed more_failed <"$counts" || echo "FAIL the stage $1 was aborted" | tee -a "$failures"
  passed=$((passed + more_passed))
  failed=$((failed + more_failed))
}

# Prints the failures, the times and the counts. Fails if any check did.
summarise() {
  printf '\n== summary\n'
  head -n 60 "$failures"
  cat "$work/times"
  print_time total "$SECONDS"
  echo "$passed passed, $failed failed"
  [ "$failed" -eq 0 ]
}
