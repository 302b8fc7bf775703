#!/usr/bin/env bash
# Prints a large coupled campaign that repeats the pattern of the flagship example. 107 chains have 1,012 instances.
# Each chain has four pools, a router and two lenders. Every five chains share a bridge with its owner, guard, token,
# two oracles and an exit router. All tokens follow one ETH market, and the keys of the first bridge are stolen.
# usage: bench/ecosystem.sh CHAINS [PATHS] >ecosystem.yaml
set -euo pipefail
chains=${1:-} paths=${2:-72} chains_per_bridge=5
if ! [[ $chains =~ ^[1-9][0-9]*$ && $paths =~ ^[1-9][0-9]*$ ]]; then
  echo "usage: bench/ecosystem.sh CHAINS [PATHS]" >&2
  exit 2
fi

print_bridge() {
  local b=$1 first_chain=$2
  cat <<YAML
    bridge-$b: {chain: chain-$first_chain, council: owner-$b}
    owner-$b: {}
    token-$b: {bridge: bridge-$b}
    guard-$b: {watched: bridge-$b, freezes: [lend-$b-*]}
    rate-$b: {market: token-$b}
    feed-$b: {market: token-$b}
    router-$b: {market: token-$b, venues: [pool-$b-*]}
YAML
}

print_chain() {
  local b=$1 c=$2
  cat <<YAML
    chain-$c: {}
    pool-$b-$c-0: {chain: chain-$c, market: token-$b, liquidity: 10M USD}
    pool-$b-$c-1: {chain: chain-$c, market: token-$b, liquidity: 6M USD}
    pool-$b-$c-2: {chain: chain-$c, market: token-$b, liquidity: 4M USD}
    pool-$b-$c-3: {chain: chain-$c, market: token-$b, liquidity: 2M USD}
    router-$b-$c: {chain: chain-$c, market: token-$b, venues: [pool-$b-$c-*]}
    lend-$b-$c-r: {chain: chain-$c, router: router-$b-$c, oracle: rate-$b}
    lend-$b-$c-f: {chain: chain-$c, router: router-$b-$c, oracle: feed-$b}
YAML
}

cat <<YAML
version: 1
campaign: ecosystem
paths: $paths
scenario:
  horizon: 8h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    eth-feed: {kind: push-feed, market: eth}
    chain-*: {kind: proof-of-stake-chain, market: eth}
    bridge-*: {kind: multisig-bridge, market: eth, tvl: 400M USD, outflow: 100 USD/s, signers: 9, threshold: 6,
               limit: token-bucket, bucketRate: 10k USD/s, bucketCapacity: 20M USD, detectionTime: 5m,
               responseTime: 15m, pauseTime: none}
    owner-*: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    token-*: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD, supply: 200k token,
              pegReversion: 10k /yr, impactDepth: 5M USD}
    guard-*: {kind: outflow-guard, sampleInterval: 5m, reaction: 0s, hold: 1d, regions: 3}
    rate-*: {kind: exchange-rate-oracle, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    feed-*: {kind: push-feed}
    pool-*: {kind: constant-product-venue, refillTime: 5m}
    router-*: {kind: optimal-router}
    lend-*: {kind: cdp-lending, borrowed: eth, initialUtilisation: 40 %, supplyCap: 30M USD, cohorts: 8, debt: 7M USD,
             ratioDecay: 2, ratioHigh: 3, depositRunSpeed: 1000 /yr, initialInsuranceFund: 1M USD, policy: top-up}
    lend-*-r: {liquidationThreshold: 93 %, liquidationBonus: 2 %}
    lend-*-f: {liquidationThreshold: 80 %, liquidationBonus: 7 %}
YAML
for ((chain = 0; chain < chains; chain++)); do
  bridge=$((chain / chains_per_bridge))
  if ((chain % chains_per_bridge == 0)); then print_bridge "$bridge" "$chain"; fi
  print_chain "$bridge" "$chain"
done
cat <<YAML
  stress:
    - {name: keys-0, at: 1h, shock: key-compromise, target: bridge-0}
    - {name: thief-0, at: 1h, attack: stolen-funds-sale, target: bridge-0, market: token-0, venue: router-0,
       pace: 100k USD/s, lenders: [lend-0-*]}
sweep:
  bridge-0.bucketCapacity: [20M USD, 45M USD]
measures:
  bad-debt: lend-*.badDebt
limits:
  - thief-0.victimLoss.p95 < 80M USD
  - bad-debt.p95 < 20M USD
store: []
YAML
