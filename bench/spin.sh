#!/usr/bin/env bash
# Compares the model checker with Spin on the same models, in distinct states per CPU-second.
# usage: bench/spin.sh [managers]     (needs gcc and the Debian package spin)
set -euo pipefail
cd "$(dirname "$0")/.."
n=${1:-9}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
each() { for r in $(seq 0 $((n - 1))); do eval "echo \"$1\""; done; }
all=$(each 'p[$r]' | paste -sd'&' | sed 's/&/ \&\& /g')
aborted=$(each 'rm[$r]==3' | paste -sd'|' | sed 's/|/ || /g')
committed=$(each 'rm[$r]==2' | paste -sd'|' | sed 's/|/ || /g')
{
  echo "byte rm[$n]; byte tm; bool p[$n]; bool sent[$n]; bool c, a;"
  echo "active proctype all() { do"
  echo ":: d_step { tm==0 && $all -> tm=1; c=1 }"
  echo ":: d_step { tm==0 -> tm=2; a=1 }"
  each ':: d_step { tm==0 \&\& sent[$r] -> p[$r]=1 }' | sed 's/\\&/\&/g'
  each ':: d_step { rm[$r]==0 -> rm[$r]=1; sent[$r]=1 }'
  each ':: d_step { rm[$r]==0 -> rm[$r]=3 }'
  each ':: d_step { c -> rm[$r]=2 }'
  each ':: d_step { a -> rm[$r]=3 }'
  echo ":: d_step { ($aborted) && ($committed) -> assert(false) }"
  echo "od }"
} >"$work/two-phase.pml"
cat >"$work/lending.pml" <<'MODEL'
#define P 40
#define C 40
#define D 40
byte price = P, oracle = P, c, d;
#define liq (d > 0 && d * 4 > 3 * c * oracle)
active proctype all() { do
:: d_step { price < P -> price++ }
:: d_step { price > 1 -> price-- }
:: d_step { oracle != price -> oracle = price }
:: d_step { c < C -> c++ }
:: d_step { c > 0 && d * 2 <= (c - 1) * oracle -> c-- }
:: d_step { d < D && (d + 1) * 2 <= c * oracle -> d++ }
:: d_step { d > 0 -> d-- }
:: d_step { liq -> c = 0; d = 0 }
od }
MODEL
spin_run() {
  (cd "$work" && spin -a "$1.pml" && gcc -O2 -DSAFETY -DMEMLIM=16000 -DBFS -o "$1" pan.c 2>/dev/null
    TIMEFORMAT='%U %S' && { time "./$1" -w26 -E >"$1.out"; } 2>"$1.time")
  local states seconds
  states=$(sed -n 's/^ *\([0-9.e+]*\) states, stored.*/\1/p' "$work/$1.out")
  seconds=$(awk '{print $1 + $2}' "$work/$1.time")
  awk -v s="$states" -v t="$seconds" -v m="$1" 'BEGIN{printf "%-10s spin        %12d states %8.2f CPU-s %12d states/CPU-s\n", m, s, t, s / t}'
}
ours() { # NAME THREADS OPTIONS
  local name=$1 threads=$2
  shift 2
  TIMEFORMAT='%R %U %S'
  { time dotnet src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll model-check "$@" --workers "$threads" -o json \
    >"$work/out"; } 2>"$work/time" || true
  states=$(sed -n 's/.*"distinct": \([0-9]*\).*/\1/p' "$work/out")
  tail -n 1 "$work/time" | awk -v s="$states" -v m="$name" -v n="$threads" \
    '{t = $2 + $3; printf "%-10s %d thread(s) %12d states %8.2f CPU-s %12d states/CPU-s, %d/s\n", m, n, s, t, s / t, s / $1}'
}
for _ in $(seq "${ROUNDS:-3}"); do
  spin_run two-phase
  ours two-phase 1 examples/model-checking/two-phase.yaml --set n="$n"
  ours two-phase 2 examples/model-checking/two-phase.yaml --set n="$n"
  spin_run lending
  ours lending 1 examples/model-checking/lending.yaml --set P=40 --set C=40 --set D=40
  ours lending 2 examples/model-checking/lending.yaml --set P=40 --set C=40 --set D=40
done
