#!/usr/bin/env bash
# Tests the examples' recommendations against stress cases and tactics that were not used to choose them.
# usage: bench/survival.sh RUNS [--paths N] [--cases N] [--tactics N] [--seed N]
# An example is run only if the folder RUNS has no run of it. Otherwise its latest run is used.
set -euo pipefail
runs=$(realpath -m "${1:?give the folder for the runs of the examples}")
shift
cd "$(dirname "$0")/.."
dotnet build -c Release -v q --nologo src/ScenarioGrid.Cli >&2
dotnet build -c Release -v q --nologo bench/ScenarioGrid.Bench >&2
shopt -s nullglob
folders=()
for file in examples/*/*.yaml; do
  [[ $file != examples/model-checking/* ]] || continue
  name=$(sed -n 's/^campaign: *//p' "$file")
  [[ -n "$name" ]] || continue
  found=("$runs/$name"-[0-9][0-9])
  if ((${#found[@]} == 0)); then
    # The exit code is the verdict on the current configuration, so only a missing run folder is an error.
    dotnet src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll run "$file" --runs "$runs" >&2 || true
    found=("$runs/$name"-[0-9][0-9])
  fi
  ((${#found[@]} > 0)) || { echo "$file could not be run" >&2; exit 2; }
  folders+=("${found[-1]}")
done
exec dotnet bench/ScenarioGrid.Bench/bin/Release/net11.0/ScenarioGrid.Bench.dll survival "${folders[@]}" "$@"
