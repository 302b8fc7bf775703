#!/usr/bin/env bash
# use-services.sh first|again: the part of image.sh that runs while the services do, before and after their restart.
set -euo pipefail
. tests/deploy/lib.sh
url=http://localhost:8080
tokens=${work:?image.sh sets the folder}/volumes/silo-secrets/tokens
export no_proxy=localhost

scenariogrid() { dotnet src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll "$@"; }
print_token() { tests/deploy/run-services.py "$work" run secrets token; }

check_engine_version() {
  local expected actual
  expected=$(scenariogrid version -o json | jq -er .version)
  actual=$(api ada /campaigns/large | jq -er .engine)
  # A silo appends the hash of its analysis code.
  [ "${actual%.*}" = "$expected" ] || fail "the image has the engine $actual, but this checkout has $expected"
}

# api OWNER PATH [OPTION...] and page OWNER PATH: print a response. They repeat a request that was rate limited.
api() { curl -fsS --retry 5 -H "Authorization: Bearer $(<"$work/$1.token")" "${@:3}" "$url/api/v1$2"; }
page() {
  local status
  status=$(curl -sS --retry 5 -b "$work/$1.cookies" -o "$work/page" -w '%{http_code}' "$(<"$work/$1.session")${2#/}")
  [ "$status" = 200 ] || fail "$2 returned $status to $1: $(head -c 300 "$work/page")"
  cat "$work/page"
}

has_ended() { api "$1" "/campaigns/$2" | jq -e '.state != "running" and .state != "auditing"'; }

# run_campaign OWNER ID STEPS: runs 100 x STEPS configurations of tests/faults/reference.yaml.
run_campaign() {
  sed -e 's/^paths: .*/paths: 8/' -e 's/tick: 2m/tick: 10m/' -e 's/from: 6m, to: 60m/from: 10m, to: 100m/' \
    -e "s/steps: 50/steps: $3/" tests/faults/reference.yaml |
    api "$1" "/campaigns?id=$2&blockPaths=8" --data-binary @- >/dev/null
  wait_for $$ has_ended "$1" "$2"
  api "$1" "/campaigns/$2" | jq -e '.state == "completed" and .failed == 0' >/dev/null || fail "$2 did not complete"
}

# Opens the pages of both campaigns, all other pages, and every page, script and style that they refer to.
open_every_page() {
  local path
  local paths=(/ /login /what-if '/what-if?source=run/large' /what-if/completions.json /cluster
    '/compare?a=large&b=small'
    /runs/large{,/report,/replay})
  for path in "${paths[@]}"; do
    page ada "$path"
  done >"$work/pages"
  grep -oE '<(a|link|script|iframe) [^>]*(href|src)="[a-z.][^"?#:]*["?#]' "$work/pages" |
    sed -E 's/.*(href|src)="//; s/.$//' | sort -u >"$work/links"
  while read -r path; do
    page ada "$path" >/dev/null
  done <"$work/links"
  step "opened ${#paths[@]} pages and $(wc -l <"$work/links") links"
}

# Prints what must survive a restart. A report is made from results that were checked against the campaign's hash.
fingerprint() {
  api ada /campaigns/large | jq -ec '[.state, .done, .resultHash] | select(.[2] != null)'
  api bob /campaigns/small | jq -ec '[.state, .done, .resultHash] | select(.[2] != null)'
  page ada /runs/large/report | grep -c 'id="summary"'
  page bob /runs/small/report | grep -c 'id="summary"'
  page ada '/compare?a=large&b=small' | sha256sum
}

check_main_example() {
  local example=(examples/whole-systems/balance.yaml --runs "$work/runs") alone clustered
  scenariogrid run "${example[@]}" --id alone >/dev/null
  SCENARIOGRID_TOKEN=$(<"$work/token") scenariogrid submit "${example[@]}" --id clustered \
    --cluster "$url,http://localhost:8081,http://localhost:8082" >/dev/null
  alone=$(jq -er .resultHash "$work/runs/alone/manifest.json")
  clustered=$(jq -er .resultHash "$work/runs/clustered/manifest.json")
  [ "$alone" = "$clustered" ] || fail "the main example has the hash $clustered on the services, but $alone here"
  step "the main example has the result hash $alone"
}

# replace_token EDIT: applies a sed script to the operator's lines, and expects a new token that works.
replace_token() {
  local old
  old=$(<"$work/ada.token")
  sed -i "/^operator /$1" "$tokens"
  print_token >"$work/ada.token"
  [ "$(<"$work/ada.token")" != "$old" ] || fail "the token was not replaced after the edit '$1'"
  api ada /campaigns/large >/dev/null
}

if [ "$1" = first ]; then
  print_token | tee "$work/token" >"$work/ada.token"
  scenariogrid token new --name bob --role submitter >"$work/bob.token" 2>>"$tokens"
  wait_for $$ api bob /campaigns
  for owner in ada bob; do
    curl -fsS -c "$work/$owner.cookies" -d "token=$(<"$work/$owner.token")" -w '%{redirect_url}' "$url/login" \
      >"$work/$owner.session"
  done

  step "running campaigns of 1,100 and 200 configurations"
  run_campaign ada large 11
  run_campaign bob small 2
  check_engine_version
  check_main_example
  open_every_page
  fingerprint >"$work/before"
else
  [ "$(print_token)" = "$(<"$work/token")" ] || fail "the token changed over the restart"
  fingerprint | diff "$work/before" - || fail "the campaigns changed over the restart"

  step "replacing an expired and a revoked token"
  replace_token 's/ [^ ]*$/ 2001-01-01T00:00:00Z/'
  replace_token d
  api bob /campaigns/small >/dev/null
fi
