#!/usr/bin/env bash
# Scores each campaign's recommendation in held-out stress cases, relative to the best single configuration in
# hindsight.
# usage: bench/advice.sh [--paths N] [--case-paths N] [--cases N] [--seed N] [CAMPAIGN.yaml...]
# If no campaign is given, all examples are used.
set -euo pipefail
cd "$(dirname "$0")/.."
dotnet build -c Release -v q --nologo bench/ScenarioGrid.Bench >&2
[[ "$*" == *.yaml* ]] || set -- "$@" examples/*.yaml
exec dotnet bench/ScenarioGrid.Bench/bin/Release/net10.0/ScenarioGrid.Bench.dll advice "$@"
