#!/usr/bin/env bash
# Compares a real book of perpetuals with a lender's book: the CPU time of 'exposure', and of a simulated tick.
# usage: SCENARIOGRID_DATA=FOLDER bench/perpetuals.sh     (ROUNDS from the environment)
# The folder must contain derivatives/hyperliquid-2026-02-21. The lender's file is repeated to have as many rows.
set -euo pipefail
cd "$(dirname "$0")/.."
book=${SCENARIOGRID_DATA:?name the folder with the real books}/derivatives/hyperliquid-2026-02-21
dotnet build -c Release -v q --nologo src/ScenarioGrid.Cli >&2
dotnet build -c Release -v q --nologo bench/ScenarioGrid.Bench >&2
cli=(dotnet src/ScenarioGrid.Cli/bin/Release/net10.0/ScenarioGrid.Cli.dll)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$book"/{positions,markets}.csv examples/lending/data/synthetic-{positions,assets}.csv bench/perpetuals.yaml "$work"
{ cat "$work/synthetic-positions.csv"; tail -n +2 "$work/synthetic-positions.csv" | sed 's/^/copy-/'; } >"$work/loans.csv"

TIMEFORMAT='%U %S'
for _ in $(seq "${ROUNDS:-5}"); do
  { time "${cli[@]}" exposure "$work/positions.csv" --assets "$work/markets.csv" >/dev/null 2>&1; } 2>>"$work/exchange"
  { time "${cli[@]}" exposure "$work/loans.csv" --assets "$work/synthetic-assets.csv" >/dev/null 2>&1; } 2>>"$work/lender"
done
median() { awk '{ print $1 + $2 }' "$work/$1" | sort -g | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }
awk -v e="$(median exchange)" -v l="$(median lender)" \
  'BEGIN { printf "exposure: exchange=%.2f s lender=%.2f s ratio=%.2f\n", e, l, e / l }'
dotnet bench/ScenarioGrid.Bench/bin/Release/net10.0/ScenarioGrid.Bench.dll instances "$work/perpetuals.yaml"
