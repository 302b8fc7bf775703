#!/usr/bin/env bash
# Prints the CPU time of what-ifs and of a stress map as shares of a whole run. It needs GNU time.
# The campaign must have the settings of bench/cap-increase.yaml, and its data beside it.
#
# usage: bench/what-if.sh CLI.dll CAMPAIGN
set -euo pipefail
if (($# != 2)); then
  echo "usage: bench/what-if.sh CLI.dll CAMPAIGN" >&2
  exit 2
fi

runs=$(mktemp -d)
trap 'rm -rf "$runs"' EXIT

# The exit code of a run is its verdict, so only a missing report is an error.
command time -q -f '%U %S' -o "$runs/time" dotnet "$1" run "$2" --runs "$runs" --id whole -o json >/dev/null 2>&1 || true
test -f "$runs/whole/report.json"
whole=$(awk '{ print $1 + $2 }' "$runs/time")
echo "whole run: $whole s"
dotnet run -c Release --project "$(dirname "$0")/ScenarioGrid.Bench" -- what-if "$2" |
  awk -v whole="$whole" '{ printf "%-12s %7.2f s  ratio %.3f\n", $1, $2, $2 / whole }'
