# Expected: Open LossNotLimited
# A staged bug takes all 500M USD, and only the withdrawal delay has a limit.
version: 1
campaign: rollup-limits-only-delay
paths: 128
scenario:
  horizon: 2d
  tick: 1h
  stressTick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 500M USD, window: 7d, immutable: true}
  stress:
    - {at: 6h, shock: bug-exploit, target: rollup}
limits:
  - rollup.withdrawalDelay.mean < 10d
