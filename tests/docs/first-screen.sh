#!/usr/bin/env bash
# Regenerates docs/first-screen.png from the first command of the README.
# Usage: tests/docs/first-screen.sh [RUN_FOLDER]. With the folder of such a run, nothing is simulated.
# It requires chromium-headless-shell, or another Chromium in CHROMIUM. The picture uses the font Inter if it is installed.
set -euo pipefail

root=$(cd "$(dirname "$0")/../.." && pwd)
temporary=$(mktemp -d)
trap 'rm -rf "$temporary"' EXIT

run=${1:-$temporary/balance}
if [[ $# -eq 0 ]]; then
  read -ra command < <(grep -m 1 '^dotnet run ' "$root/README.md")
  (cd "$root" && "${command[@]}" --runs "$temporary" --id balance)
fi

# Chromium cannot use its sandbox as root. It opens only this report, which makes no requests.
"${CHROMIUM:-chromium-headless-shell}" --headless --no-sandbox --disable-gpu --hide-scrollbars \
  --user-data-dir="$temporary/profile" --font-render-hinting=none --force-device-scale-factor=1.5 \
  --window-size=1280,765 --virtual-time-budget=5000 --screenshot="$root/docs/first-screen.png" \
  "file://$(cd "$run" && pwd)/report.html"
