#!/usr/bin/env bash
# Checks that the engine version depends only on the code that determines simulated values. A copy of the sources, with
# changes in reporting and web code, built in another folder and without analyzers, must report the same version.
set -euo pipefail
cd "$(dirname "$0")/.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cli=src/ScenarioGrid.Cli/bin/Release/net10.0/ScenarioGrid.Cli.dll
engine_version() { dotnet "$1/$cli" version -o json | jq -er .version; }

tar --exclude=bin --exclude=obj -cf - src examples docs/concepts.md ./*.md ./*.props global.json .editorconfig |
  tar -xf - -C "$work"
echo 'body { margin: 1px; }' >>"$work/src/ScenarioGrid.Reporting/Html/Assets/report.css"
for project in Reporting Web; do
  echo "namespace ScenarioGrid.$project; internal sealed class Added;" >"$work/src/ScenarioGrid.$project/Added.cs"
done
env -u SCENARIOGRID_ANALYZE DOTNET_TieredPGO=0 dotnet build "$work/src/ScenarioGrid.Cli" -c Release -v q

original=$(engine_version .)
changed=$(engine_version "$work")
echo "engine version: $original before the changes, $changed after them"
test "$original" = "$changed"
