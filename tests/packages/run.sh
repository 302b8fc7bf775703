#!/usr/bin/env bash
# Tests the NuGet packages as a user receives them. Packs the existing Release build, installs the tool, builds both
# samples against the packages, and runs the sample component in one process, in the web pages and on a cluster.
# It also follows every page of the manual that has commands, except those in tests/docs/unfollowed.txt.
# Requires "dotnet build -c Release", curl, jq, Node.js and redis-server.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD
work=$(mktemp -d)
feed=$work/feed
ui_pid=

# NuGet never refreshes a cached version. A unique version ensures that the samples use the packages built here.
release=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' Directory.Build.props)
version=$release-test.$(date +%s).$$
cache=$(dotnet nuget locals global-packages --list --force-english-output | sed -n 's/^global-packages: //p')

scenariogrid() { "$work/tool/scenariogrid" "$@"; }
step() { echo "[${SECONDS}s] $*"; }
fail() { echo "FAIL $*" >&2; exit 1; }
result_hash() { jq -er .resultHash "runs/$1/manifest.json"; }

# quietly COMMAND...: saves the output in $work/output, and prints it only if the command fails.
quietly() { "$@" >"$work/output" 2>&1 || { cat "$work/output" >&2; fail "$*"; }; }

# expect_output TEXT: fails unless the output of the last quiet command contains the text.
expect_output() { grep -qF -- "$1" "$work/output" || { cat "$work/output" >&2; fail "the output lacks '$1'"; }; }

clean_up() {
  [ -z "$ui_pid" ] || kill "$ui_pid" 2>/dev/null || true
  (cd "$work" && scenariogrid cluster down) >/dev/null 2>&1 || true
  rm -rf "$work" "${cache:?}"/scenariogrid.*/"$version"
  rmdir "$cache"/scenariogrid.* 2>/dev/null || true
}
trap clean_up EXIT

step "pack"
quietly dotnet pack -c Release --no-build -o "$feed" -p:PackageVersion="$version" -p:PublishDir="$work/publish/"

step "install the tool"
# Only a pack that builds the tool precompiles it.
quietly dotnet pack src/ScenarioGrid.Cli -c Release -o "$work/tool-feed" -p:BuildProjectReferences=false
quietly dotnet tool install ScenarioGrid.Cli --source "$work/tool-feed" --tool-path "$work/tool"
engine=$(find "$work/tool" -name ScenarioGrid.Engine.dll)
grep -qaP 'RTR\x00' "$engine" || fail "the tool has no ReadyToRun header"
unused=$(find "$work/tool" -name 'Microsoft.CodeAnalysis*' -o -name 'Orleans.Dashboard*')
[ -z "$unused" ] || fail "the tool contains $unused"
[ -n "$(find "$work/tool" -name THIRD-PARTY.md)" ] || fail "the tool lacks the third-party notices"

step "build and test the samples"
sample_options=(-c Release --artifacts-path "$work/build" -p:TreatWarningsAsErrors=true -p:NuGetAudit=false
  -p:ScenarioGridVersion="$version" -p:RestoreAdditionalProjectSources="$feed")
quietly dotnet test samples/CustomComponent/Cppi.Tests "${sample_options[@]}" \
  -- RunConfiguration.TreatNoTestsAsError=true
quietly dotnet build samples/Library "${sample_options[@]}"
for file in README.md LICENSE lib/net11.0/ScenarioGrid.Testing.xml; do
  [ -s "$cache/scenariogrid.testing/$version/$file" ] || fail "ScenarioGrid.Testing lacks $file"
done

step "the library sample and the tool compute the same results"
cd "$work"
unset SCENARIOGRID_RUNS SCENARIOGRID_PLUGINS SCENARIOGRID_CLUSTER
quietly scenariogrid run "$root/samples/Library/lending.yaml" --id lending
quietly dotnet build/bin/Library/release/Library.dll
expect_output "Result hash: $(result_hash lending)"

step "init, explain and export work without the repository"
quietly scenariogrid init aave-v3
quietly scenariogrid validate campaign.yaml
quietly scenariogrid explain ema-oracle
expect_output "exponential moving average"
quietly scenariogrid export lending --format jsonl
expect_output '"cell":3,'

step "the commands of the documentation work in an empty folder"
(cd "$root" && PATH=$work/tool:$PATH RestoreAdditionalProjectSources=$feed NuGetAudit=false \
  node tests/docs/run-page.mjs --replace "\"${release%.*}.*\"=\"$version\"" --all)

step "the sample component works in explain and run"
plugin=(--plugin "$work/build/bin/Cppi/release/Cppi.dll")
campaign=$root/samples/CustomComponent/gap-risk.yaml
quietly scenariogrid explain cppi-vault --all "${plugin[@]}"
expect_output "Perold"
quietly scenariogrid run "$campaign" --id alone "${plugin[@]}"

step "the sample component works in ui"
mkfifo ui-output
"$work/tool/scenariogrid" ui --port 0 "${plugin[@]}" >ui-output 2>ui-errors &
ui_pid=$!
exec 3<ui-output
read -r -t 120 login_url <&3 || fail "ui printed no URL: $(cat ui-errors)"
get() { curl --fail --silent --show-error --location --noproxy '*' --cookie cookies --cookie-jar cookies "$1"; }
site=$(curl --fail --silent --noproxy '*' --cookie-jar cookies --write-out '%{redirect_url}' "$login_url")
site=${site%/}
quietly get "$site/what-if/completions.json"
expect_output "A vault that protects a floor value"
quietly get "$site/runs/alone/report"
expect_output "vault.multiplier"

step "the sample component gives the same results on a cluster"
quietly scenariogrid cluster up --silos 2 "${plugin[@]}"
quietly scenariogrid submit "$campaign" --id clustered --no-wait "${plugin[@]}"
quietly scenariogrid wait clustered --timeout 5m "${plugin[@]}"
quietly scenariogrid show clustered --cluster local "${plugin[@]}"
alone=$(result_hash alone)
clustered=$(result_hash clustered)
[ "$alone" = "$clustered" ] || fail "the result hash is $alone in one process, but $clustered on the cluster"

step "done"
