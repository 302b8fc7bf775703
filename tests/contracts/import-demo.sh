#!/usr/bin/env bash
# Starts a local chain, deploys Aave 3.6 and a Uniswap v3 pool, opens 40 accounts, imports them and runs the starter
# campaign to a recommendation. It needs Node.js 26, npm and jq. See docs/how-to/import.md.
#
# usage: tests/contracts/import-demo.sh [FOLDER]
# FOLDER receives the import and the run. Without it, they go to a temporary folder that is deleted.
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
source "$root/tests/contracts/imports/demo-chain.sh"
folder=${1:-}
if [ -z "$folder" ]; then
  folder=$(mktemp -d)
  trap 'rm -rf "$folder"' EXIT
fi

echo "== Starting anvil, deploying Aave and a pool, and opening accounts"
start_demo_chain 40

echo "== Importing Aave, with the pool as the venue for WETH"
# The local tokens are not those of a public chain, so even WETH has to be accepted.
accepted=()
for asset in WETH WBTC USDC DAI LINK wstETH; do accepted+=(--accept "$asset=100B"); done
"$root/scenariogrid" import aave-v3 "$aave" --venue "WETH=$pool" "${accepted[@]}" --dir "$folder/aave" --no-cache

echo "== Running the starter campaign without the node"
input=${DEMO_CHAIN[1]}
node_id=$DEMO_CHAIN_PID
exec {input}>&-
wait "$node_id"
"$root/scenariogrid" run "$folder/aave/campaign.yaml" --runs "$folder/runs" --id demo || [ $? -eq 98 ]

# A starter is a draft, so meeting its limits gives the status open.
"$root/scenariogrid" report demo --runs "$folder/runs" --format json --out - |
  jq -e '.status == "open" and .reason == "draft" and .recommendation.action == "keep"' >/dev/null
