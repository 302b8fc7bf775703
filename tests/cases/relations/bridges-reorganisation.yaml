# A reorganisation removes deposits that a bridge has already paid for.
# Weaker: network.confirmations=1 blocks
version: 1
campaign: bridges-reorganisation
paths: 16
scenario:
  horizon: 6h
  tick: 10m
  stressTick: 10m
  instances:
    chain: {kind: proof-of-work-chain}
    network: {kind: liquidity-network-bridge, chain: chain, liquidity: 20M USD, confirmations: 2 blocks,
      doubleSpendAmount: 5M USD}
  stress:
    - {name: reorg, at: 2h, shock: chain-reorganisation, chain: chain, blocks: 6 blocks}
limits:
  - network.reorgLoss.p50 < 1M USD
  - network.annualLoss < 10B USD
