# Functions that submit campaigns, track their progress and check their results.

yaml_header='Content-Type: application/yaml'

# Writes the reference campaign (tests/faults/reference.yaml), with its sweep resized to $cells cells.
write_reference_campaign() {
  local steps=$((cells / 100)) windows=10 paths=1024
  # The smallest campaign measures no throughput, so it only needs enough paths for two blocks of 256.
  [ "$cells" -gt 100 ] || steps=2 windows=5 paths=512
  sed -e "s/steps: 50}/steps: $steps}/" -e "/^  twap.window: /s/steps: 10}/steps: $windows}/" \
    -e "s/^paths: .*/paths: $paths/" tests/faults/reference.yaml >"$work/reference.yaml"
}

# shorten_reference_campaign SECONDS: halves the paths if a single process then still needs SECONDS for the campaign.
shorten_reference_campaign() {
  [ "$cells" -gt 100 ] || return 0
  sed -i 's/^paths: .*/paths: 512/' "$work/reference.yaml"
  run_reference
  jq -e ".attempts[0].seconds >= $1" "$reference_manifest" >/dev/null || write_reference_campaign
}

# Sets $reference_manifest to the manifest of a fault-free, single-process run. It is cached per build
# and campaign file.
run_reference() {
  local key folder=${TMPDIR:-/tmp}/scenariogrid-faults-$(id -u)
  key=$(cat "$work/reference.yaml" "$(dirname "$cli_dll")"/ScenarioGrid*.dll | sha256sum | cut -c1-32)
  reference_manifest=$folder/$key.json
  mkdir -p "$folder"
  if ! [ -s "$reference_manifest" ]; then
    dotnet "$cli_dll" run "$work/reference.yaml" --id baseline --runs "$work/$key" >"$work/baseline.log" 2>&1 ||
      abort "the single-process run failed: $(tail -n 2 "$work/baseline.log")"
    cp "$work/$key/baseline/manifest.json" "$reference_manifest"
  fi
}

# Prints the result hash of the single-process run.
reference_hash() {
  run_reference
  jq -er .resultHash "$reference_manifest"
}

# submit SILO ID [FILE [QUERY]]: submits a campaign, using ID as its name. QUERY is appended to the URL's query string.
submit() {
  local response
  sed "s/^campaign: .*/campaign: $2/" "${3:-$work/reference.yaml}" >"$work/$2.text"
  response=$(api "$1" POST "/api/v1/campaigns?id=$2${4:-}" --data-binary "@$work/$2.text" \
    -H "$yaml_header") || abort "submit: $response"
  jobs=$((jobs + 1))
  log_event "submitted $2"
}

# check_stored_rows SILO ID CELLS: counts the stored result rows, independently of the job store's counters.
check_stored_rows() {
  local counted
  counted=$("${hub[@]}" dotnet "$poison_dll" rows "http://$(silo_ip "$1"):8080" "$work/token" "$2" \
    2>"$work/rows.log" | tee "$work/$2.rows" | awk '{ n[$1]++ } END { for (c in n) { cells++; more += n[c] - 1 }
      print cells + 0, more + 0 }') || { record_failure "rows of $2: $(tail -n 1 "$work/rows.log")"; return; }
  expect_equal "cells with a stored row of $2" "${counted% *}" "$3"
  duplicates=$((duplicates + ${counted#* }))
}

# start_progress_monitor ID SILO...: polls these silos for the progress of a campaign.
start_progress_monitor() {
  local id=$1 k
  shift
  for k in "$@"; do silo_ip "$k"; done | tr '\n' ' ' >"$work/order"
  : >"$work/progress"
  spawn meter "$work/progress" "${hub[@]}" bash tests/faults/lib/meter.sh "$work" "$id"
}

stop_progress_monitor() { is_alive meter && { signal KILL meter; reap meter || true; }; }

done_cells() { tail -n 1 "$work/progress" | cut -d' ' -f2; }
reached_percent() { [ "$(done_cells)" -ge $(($1 * cells / 100)) ]; }
await_percent() {
  wait_until "${2:-120}" reached_percent "$1" || record_failure "$1 % was not reached: $(tail -n 1 "$work/progress")"
}
has_ended() { [[ $(tail -n 1 "$work/progress") =~ (completed|cancelled|lost) ]]; }
# await_end [SECONDS]: waits for the monitored campaign to end.
await_end() {
  wait_until "${1:-$end_seconds}" has_ended ||
    record_failure "campaign still running after ${1:-$end_seconds} s: $(tail -n 1 "$work/progress")"
}

# stall_ms [FROM [TO]]: prints the longest time without a completed cell, starting from the first one.
# The audit does not count, because it has no cells to complete. It runs the simulations after the sweep.
stall_ms() {
  awk -v from="${1:-0}" -v to="${2:-9e15}" '
    $2 > 0 && !started { started = 1; last = $1; cells = $2 }
    $3 == "auditing" { last = $1 }
    started && $1 >= from && $1 <= to {
      start = last < from ? from : last
      if ($1 - start > max) max = $1 - start
    }
    started && $2 > cells { cells = $2; last = $1 }
    $3 == "completed" { exit }
    END { print max + 0 }' "$work/progress"
}

# throughput FROM TO: prints the cells per second between two times, or until the campaign ended.
throughput() {
  awk -v from="$1" -v to="$2" '
    $1 >= from && $2 > 0 && !t0 { t0 = $1; c0 = $2 }
    $1 <= to && t0 && !over { t1 = $1; c1 = $2 }
    $3 != "running" { over = 1 }
    END { print (t1 > t0 ? 1000 * (c1 - c0) / (t1 - t0) : 0) }' "$work/progress"
}

# recovery_ms TIME: prints the delay from TIME until the next cell was completed.
recovery_ms() {
  awk -v from="$1" '$1 < from { before = $2; next }
    $2 > before { print $1 - from; found = 1; exit } END { if (!found) print 999999 }' "$work/progress"
}

# check_reference_campaign SILO: checks the finished reference campaign and the bounds that all cases share.
check_reference_campaign() {
  stop_progress_monitor
  stall=$(stall_ms)
  [ "$stall_bound" = - ] || expect_max "longest stall in s" "$(to_seconds "$stall")" "$stall_bound"
  check_campaign "$1" reference
  case $reexec_bound in
    -) ;;
    # The extra 10 cells allow for the last assignments of the campaign.
    *%) expect_max "re-executed cells" "$reexec" $((cells * ${reexec_bound%\%} / 100 + 10)) ;;
    *) expect_max "re-executed cells" "$reexec" "$reexec_bound" ;;
  esac
}

# check_throughput TIME FROM TO: compares the throughput from FROM to TO ms after a fault at TIME with that before it.
check_throughput() {
  local before after percent
  before=$(throughput 0 "$1") after=$(throughput $(($1 + $2)) $(($1 + $3)))
  if [ "$after" = 0 ] && has_ended; then
    record_failure "the campaign ended before its throughput after the fault could be measured. Increase FAULTS_CELLS."
    return
  fi
  percent=$(percent_of "$after" "$before")
  log_event "throughput $before cells/s before, $after cells/s after: $percent %"
  note="$note rate=$percent%"
  [ "$rate_bound" = - ] || expect_min "throughput in %" "$percent" "$rate_bound"
}

percent_of() { awk -v a="$1" -v b="$2" 'BEGIN { print int(b > 0 ? 100 * a / b : 0) }'; }

# check_campaign SILO ID [HASH]: checks the state, counts and result hash that a silo reports for a campaign. HASH is
# the expected result hash, or "any" to accept every hash.
check_campaign() {
  local k=$1 id=$2 expected=${3:-$expected_hash} status
  status=$(api "$k" GET "/api/v1/campaigns/$id") ||
    { record_failure "could not get the status of $id: $status"; return; }
  count() { jq -r ".counts.$1 // 0" <<<"$status"; }
  local total finished failed
  total=$(jq .cells <<<"$status") finished=$(jq .done <<<"$status") failed=$(jq .failed <<<"$status")
  hash=$(jq -r '.resultHash // "none"' <<<"$status")
  lost=$((lost + total - finished))
  all_cells=$((all_cells + total))
  reexec=$((reexec + $(count repeated)))
  duplicates=$((duplicates + $(count conflicts)))
  counts=$(jq -c .counts <<<"$status")
  check_stored_rows "$k" "$id" "$total"
  expect_equal "state of $id" "$(jq -r '.state' <<<"$status")" completed
  expect_equal "failed cells of $id" "$failed" "${expected_failed_cells:-0}"
  [ "$expected" = any ] || expect_equal "hash of $id" "$hash" "$expected"
}
