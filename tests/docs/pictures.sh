#!/usr/bin/env bash
# Regenerates the pictures of the documentation: docs/first-screen.png, docs/replay.png and docs/pages.png.
# usage: tests/docs/pictures.sh [RUNS]. RUNS may have runs with the ids balance and flagship, which are not repeated.
# It requires chromium-headless-shell, or another Chromium in CHROMIUM. The pictures use the font Inter if it is installed.
set -euo pipefail

root=$(cd "$(dirname "$0")/../.." && pwd)
temporary=$(mktemp -d)
server=
clean_up() {
  [ -z "$server" ] || kill "$server"
  rm -rf "$temporary"
}
trap clean_up EXIT

runs=$(realpath "${1:-$temporary/runs}")
for name in balance flagship; do
  # The flagship's current configuration fails, which is exit code 99.
  [ -d "$runs/$name" ] ||
    "$root/scenariogrid" run "$root/examples/whole-systems/$name.yaml" --runs "$runs" --id "$name" || [ $? -eq 99 ]
done

# Chromium cannot use its sandbox as root. It opens only a report and the local pages.
browse() {
  "${CHROMIUM:-chromium-headless-shell}" --headless --no-sandbox --disable-gpu --hide-scrollbars \
    --user-data-dir="$temporary/profile" --font-render-hinting=none --force-device-scale-factor=1.5 "$@"
}

browse --window-size=1280,1110 --virtual-time-budget=5000 --screenshot="$root/docs/first-screen.png" \
  "file://$runs/balance/report.html"

mkfifo "$temporary/output"
"$root/scenariogrid" ui --runs "$runs" --state "$temporary/state" --port 0 >"$temporary/output" 2>&1 &
server=$!
exec 3<"$temporary/output"

# capture PAGE SIZE FILE: saves a page of the server. It prints a new secret after each login.
capture() {
  local line=
  until [[ $line =~ (http://[^/]*)/\?(secret=[A-Za-z0-9_-]*) ]]; do
    read -r line <&3
  done
  browse --window-size="$2" --timeout=15000 --screenshot="$root/docs/$3" "${BASH_REMATCH[1]}$1${BASH_REMATCH[2]}"
}

capture '/runs/flagship/replay?' 1280,760 replay.png
capture '/what-if?source=run/balance&' 1280,800 pages.png
