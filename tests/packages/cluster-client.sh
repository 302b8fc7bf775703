#!/usr/bin/env bash
# Builds samples/ClusterClient against packages of the existing Release build, and runs it on a cluster over HTTP and
# as an Orleans client. Both must give the result hash of a local run. Requires jq.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD
work=$(mktemp -d)

# NuGet never refreshes a cached version. A unique version ensures that the sample uses the packages built here.
version=0.0.0-client.$(date +%s).$$
cache=$(dotnet nuget locals global-packages --list --force-english-output | sed -n 's/^global-packages: //p')

scenariogrid() { dotnet "$root/src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll" "$@"; }
clean_up() {
  (cd "$work" && scenariogrid cluster down) >/dev/null 2>&1 || true
  rm -rf "$work" "${cache:?}"/scenariogrid.*/"$version"
  rmdir "$cache"/scenariogrid.* 2>/dev/null || true
}
trap clean_up EXIT

for project in Kernel Models Engine Analysis Runs Client; do
  dotnet pack "src/ScenarioGrid.$project" -c Release --no-build -v q -o "$work/feed" -p:PackageVersion="$version"
done
dotnet build samples/ClusterClient -c Release -v q --artifacts-path "$work/build" -p:TreatWarningsAsErrors=true \
  -p:NuGetAudit=false -p:ScenarioGridVersion="$version" -p:RestoreAdditionalProjectSources="$work/feed"

cd "$work"
unset SCENARIOGRID_RUNS SCENARIOGRID_PLUGINS SCENARIOGRID_CLUSTER
scenariogrid run "$root/samples/Library/lending.yaml" --id alone >/dev/null
hash=$(jq -er .resultHash runs/alone/manifest.json)
scenariogrid cluster up --silos 1
for query in '"local"' '.silos[0].http' '"redis://127.0.0.1:\(.store.port)/\(.clusterId)"'; do
  address=$(jq -er "$query" .scenariogrid/cluster.json)
  dotnet build/bin/ClusterClient/release/ClusterClient.dll "$address" | tee output
  grep -qx 'Status: Pass' output
  grep -qx "Result hash: $hash" output
  echo "the sample has the local result at $address"
done
