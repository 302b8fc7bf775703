#!/usr/bin/env bash
# Compares option pricing with QuantLib in alternating runs. Prints median rates per CPU-second and their ratio.
# usage: bench/quantlib.sh     (ROUNDS from the environment; needs g++ and libquantlib0-dev)
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_MaxVectorTBitWidth=${DOTNET_MaxVectorTBitWidth:-512} # .NET stops at 256 bits unless asked
export DOTNET_PreferredVectorBitWidth=${DOTNET_PreferredVectorBitWidth:-512}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
g++ -O3 -march=native -std=c++17 bench/quantlib.cpp -o "$work/quantlib" -lQuantLib
dotnet build -c Release -v q --nologo bench/ScenarioGrid.Bench >&2
for _ in $(seq "${ROUNDS:-5}"); do
  dotnet bench/ScenarioGrid.Bench/bin/Release/net11.0/ScenarioGrid.Bench.dll options | sed 's/^/ours /'
  "$work/quantlib" | sed 's/^/quantlib /'
done | tee "$work/all" >&2
median() { awk -v who="$1" -v what="$2" '$1 == who && $2 == what { print $3 }' "$work/all" | sort -g |
  awk '{ v[NR] = $1 } END { print (NR % 2) ? v[(NR + 1) / 2] : (v[NR / 2] + v[NR / 2 + 1]) / 2 }'; }
for pair in greeks:greeks implied:implied implied:implied-default heston:heston path-steps:path-steps; do
  ours=$(median ours "${pair%:*}")
  theirs=$(median quantlib "${pair#*:}")
  awk -v name="${pair#*:}" -v a="$ours" -v b="$theirs" \
    'BEGIN { printf "%s: %.3g against %.3g, %.1f times\n", name, a, b, a / b }'
done
