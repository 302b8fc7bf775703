# Expected: Fail LimitExceeded
# The team's rule is a window of at least five days.
version: 1
campaign: window-rule
seed: 1
paths: 64
scenario:
  horizon: 16d
  tick: 4h
  instances:
    chain: {kind: proof-of-stake-chain}
    rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: chain, immutable: true}
current: {rollup.window: 7d}
presets:
  proposal: {rollup.window: 2d}
limits:
  - rollup.window >= 5d
