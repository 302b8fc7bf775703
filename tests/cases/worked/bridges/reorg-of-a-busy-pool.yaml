# What does a double spend take from a small pool?
# A pool of 1M with 0.37M in transit can pay out only the rest.
# shortage: bridge.reorgLoss 475500 792500
version: 1
campaign: reorg-of-a-busy-pool
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks,
             liquidity: 1M USD}
  stress:
    - {at: 20h, shock: chain-reorganisation, chain: ethereum, blocks: 30 blocks}
objectives:
  bridge-reorgloss: minimise bridge.reorgLoss.mean
