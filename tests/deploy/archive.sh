#!/usr/bin/env bash
# archive.sh ARCHIVE: tests a Linux archive of deploy/release.sh as a user without .NET receives it.
#
# It requires curl and jq, and Release builds of src/ScenarioGrid.Cli and tests/ScenarioGrid.TestPlugin
# from the same commit. The archive must have the version and the results of that build, and must load that plug-in.
set -euo pipefail
archive=$(realpath "${1:?usage: tests/deploy/archive.sh ARCHIVE}")
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
campaign=$PWD/samples/Library/lending.yaml
ordinary_cli=$PWD/src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll
plugin=$PWD/tests/ScenarioGrid.TestPlugin/bin/Release/net11.0/ScenarioGrid.TestPlugin.dll
[ -f "$ordinary_cli" ] || fail "run this first: dotnet build -c Release src/ScenarioGrid.Cli"
[ -f "$plugin" ] || fail "run this first: dotnet build -c Release tests/ScenarioGrid.TestPlugin"
unset "${!SCENARIOGRID_@}"

work=$(realpath "$(mktemp -d)")
installation="$work/folder with spaces"
# The PATH contains only the tool, so its cluster uses Garnet, and DOTNET_ROOT is not set.
without_dotnet=(env -i "HOME=$work/home" "PATH=$work/bin")
ui=

scenariogrid() { "${without_dotnet[@]}" scenariogrid "$@"; }
ordinary() { dotnet "$ordinary_cli" "$@"; }

clean_up() {
  [ -z "$ui" ] || kill "$ui" 2>/dev/null || true
  (cd "$work/user" && { ordinary cluster down; ordinary cluster down --dir ordinary; }) >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap clean_up EXIT

# quietly COMMAND...: saves the output in $work/output, and prints it only if the command fails.
quietly() { "$@" >"$work/output" 2>&1 || { cat "$work/output" >&2; fail "$*"; }; }

# expect_output TEXT: fails unless the output of the last quiet command contains the text.
expect_output() { grep -qF -- "$1" "$work/output" || { cat "$work/output" >&2; fail "the output lacks '$1'"; }; }

# has_verdict COMMAND...: succeeds if a campaign passes, fails or is open. Each of these is a complete result.
has_verdict() { "$@" || [[ $? == 9[89] ]]; }

expect_same_results() {
  local expected actual
  expected=$(jq -er .resultHash runs/ordinary/manifest.json)
  actual=$(jq -er .resultHash "runs/$1/manifest.json")
  [ "$actual" = "$expected" ] || fail "the run '$1' has the result hash $actual, but the ordinary build has $expected"
}

# A program can also find .NET in its default folder, so an empty PATH alone proves nothing.
expect_own_runtime() {
  grep -qF "$installation/libcoreclr.so" "/proc/$1/maps" || fail "the process $1 does not use the archive's runtime"
}

get() { curl --fail --silent --show-error --location --noproxy '*' --cookie cookies --cookie-jar cookies "$1"; }

step "unpacking"
mkdir "$installation" "$work/bin" "$work/home" "$work/user"
tar -xzf "$archive" -C "$installation" --strip-components 1
ln -s "$installation/scenariogrid" "$work/bin"
for file in LICENSE THIRD-PARTY.md licences/Microsoft.{NETCore,AspNetCore}.App/THIRD-PARTY-NOTICES.TXT; do
  [ -s "$installation/$file" ] || fail "the archive lacks $file"
done
cd "$work/user"

step "doctor, explain and a plug-in"
quietly scenariogrid doctor
quietly scenariogrid explain ema-oracle
expect_output "exponential moving average"
quietly scenariogrid explain reserve-fund --plugin "$plugin"

step "init and run"
quietly scenariogrid init cap-increase
quietly has_verdict scenariogrid run campaign.yaml --paths 64 --id first
[ -s runs/first/report.html ] || fail "the run has no report"

step "the results equal those of an ordinary build, and export reads them"
quietly ordinary run "$campaign" --id ordinary
quietly scenariogrid run "$campaign" --id alone
expect_same_results alone
quietly scenariogrid export alone --format jsonl
expect_output '"cell":3,'

step "ui"
mkfifo ui-output
"${without_dotnet[@]}" scenariogrid ui --port 0 >ui-output 2>ui-errors &
ui=$!
exec 3<ui-output
read -r -t 120 login_url <&3 || fail "ui printed no URL: $(cat ui-errors)"
session=$(curl --fail --silent --noproxy '*' --cookie-jar cookies --write-out '%{redirect_url}' "$login_url")
quietly get "${session}runs/first/report"
expect_output 'id="summary"'
expect_own_runtime "$ui"
kill "$ui"
wait "$ui" || true
ui=

step "cluster up, submit and cluster down"
quietly scenariogrid cluster up --silos 2
silos=$(jq -er '.silos[].process.pid' .scenariogrid/cluster.json)
for process in $silos $(jq -er .store.process.pid .scenariogrid/cluster.json); do
  expect_own_runtime "$process"
done
quietly scenariogrid submit "$campaign" --id clustered
expect_same_results clustered
actual=$(scenariogrid cluster status -o json | jq -er '.silos[0].engine')
quietly scenariogrid cluster down
for silo in $silos; do
  ! grep -qs libcoreclr "/proc/$silo/maps" || fail "cluster down left the silo $silo running"
done

step "the silos have the version of an ordinary build"
quietly ordinary cluster up --silos 1 --dir ordinary
expected=$(ordinary cluster status --dir ordinary -o json | jq -er '.silos[0].engine')
[ "$actual" = "$expected" ] || fail "the archive's silos have the version $actual, but an ordinary build has $expected"
step "the archive works without .NET, and has the version $actual"
