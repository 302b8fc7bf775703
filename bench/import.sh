#!/usr/bin/env bash
# Counts the requests with which `import aave-v3` reads a pool on anvil. It needs Node.js 20, npm and jq.
# usage: bench/import.sh [BORROWERS]
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
source "$root/tests/contracts/imports/demo-chain.sh"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
start_demo_chain "${1:-2000}"

echo "== With the scan of the logs"
"$root/scenariogrid" import aave-v3 "$aave" --dir "$folder/scanned" --no-cache

echo "== Without the scan of the logs"
"$root/scenariogrid" import aave-v3 "$aave" --dir "$folder/listed" --no-cache \
  --borrowers "$folder/scanned/positions.csv"
diff -r "$folder/scanned" "$folder/listed"
