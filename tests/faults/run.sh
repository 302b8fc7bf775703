#!/usr/bin/env bash
# Runs one fault case against real silo processes in network namespaces and a real Redis.
# usage: tests/faults/run.sh CASE [SEED]      CASE is F00 to F32; SEED selects the target silos and the timing
#   An odd SEED aims the fault at the coordinator, and an even one at another silo.
#   FAULTS_CELLS=800   number of cells in the reference campaign (a multiple of 100; default 5000)
#   FAULTS_ENOUGH_SECONDS=35   halves the paths if a single process then still needs this long for the campaign
#   FAULTS_LOGS=DIR    keeps the logs of the silos, the store and the client in DIR
# Prints a timeline of events, then the summary "faults=K jobs=J cells=N lost=0 dup=0 reexec=E stall=S s sha=...". Fails
# on a lost or duplicated cell, a wrong result hash, an orphan process or a violated bound.
set -uo pipefail
cd "$(dirname "$0")/../.."
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1

# Columns: case, maximum stall (time without a completed cell, s), maximum re-executed cells (a count or a share),
# minimum throughput after the fault (% of that before it), timeout (s). A dash means that the shared checks do not
# apply that bound. The loss of the coordinator may stall a campaign for longer (see lib/target.sh).
bounds='
F00     5        0                  -             900
F01     5        -                  60            600
F02     8        3%                 -             900
F03     6        -                  50            300
F04     5        0                  -             300
F05     15       -                  -             300
F06     5        -                  -             400
F07     6        -                  50            500
F08     6        -                  50            400
F09     6        -                  50            400
F10     8        -                  -             900
F11     13       -                  -             300
F12     23       -                  -             400
F13     -        -                  -             300
F14     -        -                  -             400
F15     5        0                  -             300
F16     5        -                  -             400
F17     -        -                  -             400
F18     8        -                  -             500
F19     6        -                  -             600
F20     -        -                  -             400
F21     5        3%                 -             400
F22     8        -                  -             600
F23     -        -                  -             900
F24     -        -                  -             600
F25     -        -                  -             2400
F26     -        -                  -             400
F27     15       -                  -             300
F28     6        -                  -             300
F29     15       -                  -             300
F30     -        -                  -             300
F31     -        -                  -             400
F32     -        -                  -             400
'

case_id=${1:-}
seed=${2:-1}
read -r _ stall_bound reexec_bound rate_bound case_seconds < <(grep "^${case_id:-none} " <<<"$bounds") ||
  { echo "usage: tests/faults/run.sh F00..F32 [SEED]" >&2; exit 64; }
[[ $seed =~ ^[0-9]+$ ]] || { echo "SEED must be a non-negative integer" >&2; exit 64; }
RANDOM=$seed
cells=${FAULTS_CELLS:-5000}
end_seconds=$((120 + cells / 4))
# Cases that do not need a third silo use two for small campaigns, where start-up time dominates.
silos=$((cells < 2000 ? 2 : 3))
work=$(mktemp -d "${TMPDIR:-/tmp}/faults.XXXXXX")
stall=0 hash=none note=

for script in tools process net store inject silo campaign target report end; do . "tests/faults/lib/$script.sh"; done
for script in tests/faults/cases/*.sh; do . "$script"; done

trap cleanup EXIT
trap 'echo "FAIL $case_id: timed out after $case_seconds s or was interrupted"; exit 1' INT TERM
(
  sleep "$case_seconds" &
  sleeper=$!
  trap 'kill "$sleeper"; exit' TERM
  wait "$sleeper"
  kill -TERM $$
) >/dev/null 2>&1 &
watchdog=$!

require_tools
require_namespaces
require_binaries
write_reference_campaign
[ -z "${FAULTS_ENOUGH_SECONDS:-}" ] || shorten_reference_campaign "$FAULTS_ENOUGH_SECONDS"
create_operator_token
case $case_id in
  # These cases check their results in another way.
  F20 | F23 | F24 | F26 | F29 | F30 | F31) expected_hash=any ;;
  *) expected_hash=$(reference_hash) || { echo "$expected_hash"; exit 1; } ;;
esac
# A shell error inside the case aborts the whole command group, which leaves $case_finished empty.
case_finished=
{ "case_$case_id"; case_finished=yes; }
[ "$case_finished" ] || record_failure "the case was aborted by a shell error"
stop_progress_monitor
terminate_all_silos
report
