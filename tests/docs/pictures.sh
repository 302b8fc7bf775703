#!/usr/bin/env bash
# Regenerates the pictures of the documentation: docs/first-screen.png, docs/replay.png and docs/pages.png.
# usage: tests/docs/pictures.sh [RUNS]. RUNS may have runs with the ids balance and flagship, which are not repeated.
# It requires Node.js and chromium-headless-shell, or another Chromium in CHROMIUM.
# The pictures use the font Inter if it is installed.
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

# save URL HEIGHT FILE
save() { node "$root/tests/docs/screenshot.mjs" "$1" "$2" "$root/docs/$3"; }

save "file://$runs/balance/report.html" 1144 first-screen.png

mkfifo "$temporary/output"
"$root/scenariogrid" ui --runs "$runs" --state "$temporary/state" --port 0 >"$temporary/output" 2>&1 &
server=$!
exec 3<"$temporary/output"

# capture PAGE HEIGHT FILE: saves a page of the server. It prints a new secret after each login.
capture() {
  local line=
  until [[ $line =~ (http://[^/]*)/\?(secret=[A-Za-z0-9_-]*) ]]; do
    read -r line <&3
  done
  save "${BASH_REMATCH[1]}$1${BASH_REMATCH[2]}" "$2" "$3"
}

capture '/runs/flagship/replay?' 1050 replay.png
capture '/what-if?source=run/balance&' 800 pages.png
