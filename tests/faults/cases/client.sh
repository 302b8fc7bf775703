# Client faults: a killed CLI, a full disk and too many submissions.

# The CLI is killed and the campaign continues. Repeating the command collects the correct result.
case_F15() {
  local code=0 cli
  cli=("${hub[@]}" env SCENARIOGRID_TOKEN_FILE="$work/token" dotnet "$cli_dll" submit "$work/reference.yaml"
    --id reference --cluster "http://$(silo_ip 1):8080,http://$(silo_ip 2):8080" --runs "$work/runs")
  start_cluster "$silos"
  jobs=1
  spawn cli "$work/cli.log" "${cli[@]}"
  start_progress_monitor reference $(seq "$silos")
  await_percent 50
  log_event "kill -9 cli"
  faults=1
  signal KILL cli
  reap cli || true
  [ -s "$work/runs/reference/manifest.json" ] || record_failure "the CLI wrote no manifest before it was killed"
  "${cli[@]}" >"$work/again.log" 2>&1 || code=$?
  log_event "the repeated command has finished"
  expect_equal "exit code of the repeated command" "$code" 0
  expect_equal "hash of the collected results" \
    "$(jq -r .resultHash "$work/runs/reference/manifest.json")" "$expected_hash"
  await_end
  check_reference_campaign 2
}

# The disk fills up during a local run.
case_F17() {
  local code=0 folder=$work/small
  mount_small_disk "$folder" 3
  log_event "run on a disk of 3 MB"
  faults=1
  dotnet "$cli_dll" run "$work/reference.yaml" --id small --runs "$folder" >"$work/run.log" 2>&1 || code=$?
  log_event "exited with code $code: $(tail -n 1 "$work/run.log")"
  expect_equal "exit code" "$code" 74
  local file
  for file in "$folder"/small/{cells.csv,cells/part-0.parquet,series/part-0.parquet,report.html}; do
    [ -e "$file" ] && record_failure "$file exists although the disk was full"
  done
  mount -o remount,size=512m "$folder"
  code=0
  dotnet "$cli_dll" resume small --runs "$folder" >"$work/resume.log" 2>&1 || code=$?
  expect_equal "exit code of resume" "$code" 0
  hash=$(jq -r .resultHash "$folder/small/manifest.json")
  expect_equal "hash after resume" "$hash" "$expected_hash"
  jobs=1 all_cells=$cells
}

# A campaign of a million cells runs during a flood of submissions and is cancelled halfway.
case_F23() {
  local million=$work/million.yaml event_ms elapsed_ms
  cells=${FAULTS_CELLS:-1000000}
  create_users 6
  start_cluster 3
  sed -e 's/paths: .*/paths: 16/' -e 's/horizon: .*/horizon: 10m/' -e '/^  stress:/,/^sweep:/{/^sweep:/!d}' \
    -e "s/^  twap.window: .*/  vaults.debt: {from: 100M USD, to: 900M USD, steps: $((cells / 500))}/" \
    tests/faults/reference.yaml >"$million"
  submit 1 million "$million"
  start_progress_monitor million 1 2 3
  await_percent 10 600
  check_flood
  await_percent 50 900
  note="$note rate=$(throughput 0 "$(now)" | cut -d. -f1)/s"
  local k
  for k in 1 2 3; do expect_max "silo $k in MB" "$(peak_mb "silo$k")" 600; done
  expect_max "store in MB" "$(peak_mb store)" 250
  event_ms=$(now)
  api 1 POST '/api/v1/campaigns/million/cancel?reason=enough' >/dev/null || record_failure "cancel failed"
  wait_until 10 all_idle || record_failure "workers are not idle 10 s after the cancellation"
  elapsed_ms=$(($(now) - event_ms))
  log_event "idle $elapsed_ms ms after the cancellation"
  expect_max "time to idle in ms" "$elapsed_ms" 5000
  expect_equal state "$(api 1 GET /api/v1/campaigns/million | jq -r '.state')" cancelled
  stop_progress_monitor
  stall=$(stall_ms) hash=cancelled
}

all_idle() { api 1 GET /api/v1/cluster | jq -e '[.silos[].slots[]] | all(. == "idle")'; }

# create_users N: creates the submitters u1 to uN, each with a token.
create_users() {
  local k token
  for k in $(seq "$1"); do
    token=sg_$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
    (umask 077
      echo "Authorization: Bearer $token" >"$work/header.$k"
      echo "u$k submitter $(printf %s "$token" | sha256sum | cut -d' ' -f1) 2099-01-01T00:00:00Z" >>"$work/tokens")
  done
}

# response_p95 STATUS: prints the 95th percentile, in microseconds, of the burst's responses that match a status pattern.
response_p95() {
  grep "^$1 " "$work/burst.responses" | sort -k 2 -g |
    awk '{ seconds[NR] = $2 } END { printf "%d\n", 1e6 * seconds[int((95 * NR + 99) / 100)] }'
}

# Submits ten times the allowed number of campaigns. The excess must be rejected with status 429 without waiting for
# room, and accepted work must keep most of its throughput. Rejections are timed against the acceptances of the same
# flood, so the bound does not depend on the machine's speed.
check_flood() {
  local rejected rejection_time acceptance_time baseline_throughput
  # Use cells of the same size as in the large campaign, so that throughputs are comparable.
  write_small_campaign 10m
  submit_burst 1 23 7/s
  baseline_throughput=$burst_throughput
  # Each user may have eight active campaigns. Whether later ones fit depends on the speed of the machine.
  expect_equal "rejected submissions within the limits" "$(head -n 24 "$work/burst.responses" | grep -c '^429 ')" 0
  submit_burst 4 80 24/s
  faults=1
  rejected=$(grep -c '^429 ' "$work/burst.responses")
  rejection_time=$(response_p95 429)
  acceptance_time=$(response_p95 '20.')
  log_event "flood of 240: $rejected rejected, p95 of $rejection_time us against $acceptance_time us if accepted;" \
    "$baseline_throughput cells/s within the limits, $burst_throughput in the flood"
  expect_min "rejected submissions" "$rejected" 100
  expect_equal "submissions that were neither accepted nor rejected" "$(grep -Evc '^(20.|429) ' "$work/burst.responses")" 0
  expect_max "p95 of a rejection in us" "$rejection_time" $((2 * acceptance_time))
  expect_min "throughput under the flood in %" "$(percent_of "$burst_throughput" "$baseline_throughput")" 80
}

# submit_burst FIRST COUNT RATE: three users, starting with user FIRST, submit COUNT campaigns each. Sets
# $burst_throughput to the cells per second of all campaigns during the burst.
submit_burst() {
  local from new k n
  : >"$work/burst.config"
  for n in $(seq "$2"); do
    for k in $(seq "$1" $(($1 + 2))); do
      sed "s/^campaign: .*/campaign: burst-$k-$n/" "$work/small.yaml" >"$work/burst-$k-$n.yaml"
      [ -s "$work/burst.config" ] && echo next >>"$work/burst.config"
      printf '%s\n' "url = http://$(silo_ip $((n % 3 + 1))):8080/api/v1/campaigns?id=burst-$k-$n" \
        "header = @$work/header.$k" "header = \"$yaml_header\"" "data-binary = @$work/burst-$k-$n.yaml" \
        "output = /dev/null" "max-time = 10" 'write-out = "%{http_code} %{time_total}\n"' >>"$work/burst.config"
    done
  done
  from=$(now)
  new=$(($(done_cells) + $(burst_cells_done)))
  "${hub[@]}" curl -s --rate "$3" -K "$work/burst.config" >"$work/burst.responses"
  new=$(($(done_cells) + $(burst_cells_done) - new))
  burst_throughput=$((1000 * new / ($(now) - from)))
  expect_equal "responses" "$(wc -l <"$work/burst.responses")" $((3 * $2))
}

# Prints the number of completed cells in all campaigns submitted by submit_burst.
burst_cells_done() {
  api 1 GET /api/v1/campaigns | jq '[.campaigns[] | select(.campaign | startswith("burst-")) | .done] | add // 0'
}

# write_small_campaign HORIZON: writes a campaign with a few fast cells.
write_small_campaign() {
  sed -e 's/paths: .*/paths: 16/' -e "s/horizon: .*/horizon: $1/" -e 's/steps: [0-9]*}/steps: 2}/' \
    -e '/^  stress:/,/^sweep:/{/^sweep:/!d}' tests/faults/reference.yaml >"$work/small.yaml"
}

# Silos and the store are killed during submissions. Every accepted campaign must be listed and complete.
case_F24() {
  local k n total=200 victim response id accepted=0
  create_users 40
  write_small_campaign 1h
  start_cluster 3
  : >"$work/accepted"
  for n in $(seq $((total / 40))); do
    for k in $(seq 40); do
      if [ $((RANDOM % 10)) -eq 0 ]; then
        victim=$((RANDOM % 4))
        if [ "$victim" -eq 0 ]; then
          log_event "kill -9 store"
          faults=$((faults + 1))
          store_kill
          store_up
        else
          kill_silo "$victim"
          start_silo "$victim"
        fi
      fi
      submit_with_retries "$k" "$n"
    done
  done
  await_silos 1 2 3
  accepted=$(sort -u "$work/accepted" | wc -l)
  expect_equal "accepted campaigns" "$accepted" "$total"
  wait_until 240 all_ended ||
    record_failure "unfinished campaigns: $(list_campaigns | jq -c 'group_by(.state)|map({(.[0].state):length})')"
  expect_equal "listed campaigns" "$(list_campaigns | jq length)" "$total"
  expect_equal "completed campaigns" "$(list_campaigns | jq 'map(select(.state == "completed")) | length')" "$total"
  hash=$(list_campaigns | jq -r '[.[].resultHash] | unique | join(",")')
  expect_equal "different hashes" "$(tr -cd , <<<"$hash" | wc -c)" 0
  lost=$(list_campaigns | jq '[.[] | .cells - .done] | add')
  all_cells=$(list_campaigns | jq '[.[].cells] | add')
  reexec=$(list_campaigns | jq '[.[].counts.repeated // 0] | add')
  duplicates=$(list_campaigns | jq '[.[].counts.conflicts // 0] | add')
  jobs=$total
}

# submit_with_retries USER N: repeats a submission with the same ID until a silo acknowledges it.
submit_with_retries() {
  local response try
  sed "s/^campaign: .*/campaign: c$1-$2/" "$work/small.yaml" >"$work/one.yaml"
  for try in $(seq 60); do
    if response=$("${hub[@]}" curl -s --fail --max-time 5 -X POST -H "@$work/header.$1" -H "$yaml_header" \
      --data-binary "@$work/one.yaml" \
      "http://$(silo_ip $((RANDOM % 3 + 1))):8080/api/v1/campaigns?id=c$1-$2"); then
      jq -r .campaign <<<"$response" >>"$work/accepted"
      return
    fi
    sleep 0.3
  done
  record_failure "c$1-$2 was never accepted"
}

list_campaigns() { api 1 GET /api/v1/campaigns | jq .campaigns; }
all_ended() { list_campaigns | jq -e 'all(.state | IN("completed", "cancelled"))'; }
