# How long does the slowest transfer take in a large pool?
# It waits for ten blocks of 12 s, and there is no queue.
# ordinary: bridge.delayMax 90 150
version: 1
campaign: network-without-a-queue
paths: 8
scenario:
  horizon: 2d
  tick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
