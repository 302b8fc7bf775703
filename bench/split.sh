#!/usr/bin/env bash
# Times a whole run of one large cell, from start-up to the report, with one worker and with several.
# usage: bench/split.sh [CAMPAIGN [RUN_OPTION...]]     (ROUNDS and WORKERS from the environment)
# The runs alternate, and each figure is the median of the rounds. The machine must be otherwise idle.
set -euo pipefail
cd "$(dirname "$0")/.."
campaign=${1:-bench/one-cell.yaml}
rounds=${ROUNDS:-3}
workers=${WORKERS:-2}
dotnet build -c Release -v q --nologo src/ScenarioGrid.Cli >&2
cli=(dotnet src/ScenarioGrid.Cli/bin/Release/net10.0/ScenarioGrid.Cli.dll)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
TIMEFORMAT='%R %U %S'
for round in $(seq "$rounds"); do
  for count in 1 "$workers"; do
    run=$work/runs/run-$round-$count
    # The exit code is the verdict. A run that did not finish is detected by its missing report.
    { time "${cli[@]}" run "$campaign" "${@:2}" --workers "$count" --runs "$work/runs" --id "${run##*/}" \
      >"$work/log" 2>&1 || true; } 2>>"$work/time-$count"
    grep -o '"resultHash": *"[0-9a-f]*"' "$run/report.json" >>"$work/hashes" || { cat "$work/log" >&2; exit 1; }
    rm -r "$run"
  done
done
if [ "$(sort -u "$work/hashes" | wc -l)" != 1 ]; then
  echo "split: the result hashes differ" >&2
  exit 1
fi
median() { # median EXPRESSION WORKERS
  awk "{ print $1 }" "$work/time-$2" | sort -g |
    awk '{ v[NR] = $1 } END { print (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2 }'
}
# shellcheck disable=SC2016 # The expressions are for awk.
awk -v n="$workers" -v w1="$(median '$1' 1)" -v wn="$(median '$1' "$workers")" \
  -v c1="$(median '$2 + $3' 1)" -v cn="$(median '$2 + $3' "$workers")" \
  'BEGIN { printf "split: workers=%d wall=%.1f/%.1f s cpu=%.1f/%.1f s speed-up=%.2f\n", n, w1, wn, c1, cn, w1 / wn }'
