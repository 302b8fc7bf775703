# Source this file to define start_demo_chain. It needs Node.js and jq.

# start_demo_chain BORROWERS: starts anvil with Aave and a Uniswap pool, and sets SCENARIOGRID_RPC_URL, aave and pool.
# The node stops when the calling script ends, because that closes its standard input.
start_demo_chain() {
  local contracts description
  contracts=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
  "$contracts/install.sh"
  coproc DEMO_CHAIN { cd "$contracts" && exec node imports/demo.mjs "$1"; }
  read -r description <&"${DEMO_CHAIN[0]}"
  unset SCENARIOGRID_RPC_URL_FILE
  SCENARIOGRID_RPC_URL=$(jq -r .url <<<"$description")
  export SCENARIOGRID_RPC_URL
  aave=$(jq -r .aave <<<"$description")
  pool=$(jq -r .pool <<<"$description")
}
