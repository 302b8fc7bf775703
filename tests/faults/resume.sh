#!/usr/bin/env bash
# Checks that a run that is killed with SIGKILL and resumed writes the same bytes as an uninterrupted run.
# usage: tests/faults/resume.sh [TOPIC/EXAMPLE]
set -euo pipefail
export SCENARIOGRID_REUSE=0
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
child=
cleanup() { [ -n "$child" ] && kill -9 "$child" 2>/dev/null; rm -rf "$work"; }
trap cleanup EXIT
cli=src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll
# A small budget of further paths still exercises the simulations after the sweep. Long ticks save time.
options=("examples/${1:-oracles/oracle-window}.yaml" --paths 16 --set extraPaths=256 --id same
  --set scenario.tick=1m --set scenario.stressTick=1m)
# Exit codes 98 and 99 report the verdict on the limits, which is irrelevant with so few paths.
dotnet "$cli" run "${options[@]}" --runs "$work/uninterrupted" >/dev/null 2>&1 || [[ $? =~ ^9[89]$ ]]
dotnet "$cli" run "${options[@]}" --runs "$work/killed" >/dev/null 2>&1 &
child=$!
# Wait up to a minute until some cells are on disk.
for _ in $(seq 600); do
  [ "$(stat -c %s "$work/killed/same/journal/shard-0.journal" 2>/dev/null || echo 0)" -gt 20000 ] && break
  kill -0 "$child" 2>/dev/null || break
  sleep 0.1
done
kill -9 "$child" 2>/dev/null || true
wait "$child" 2>/dev/null || true
child=
test -e "$work/killed/same/journal/shard-0.journal" || { echo "the run ended before it could be killed" >&2; exit 1; }
dotnet "$cli" resume same --runs "$work/killed" >/dev/null 2>&1 || [[ $? =~ ^9[89]$ ]]
for file in cells/part-0.parquet series/part-0.parquet checks.json report.html cells.csv decision.bin; do
  cmp "$work/uninterrupted/same/$file" "$work/killed/same/$file"
done
computed=$(grep -o '"cellsComputed": [0-9]*' "$work/killed/same/manifest.json" | tail -n 1 | grep -o '[0-9]*$')
known=$(grep -o '"cellsKnown": [0-9]*' "$work/killed/same/manifest.json" | tail -n 1 | grep -o '[0-9]*$')
echo "resume: known=$known computed=$computed, same bytes"
test "$known" -gt 0
