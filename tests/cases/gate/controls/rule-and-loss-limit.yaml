# The control of window-rule and only-a-rule.
version: 1
campaign: rule-and-loss-limit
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
  proposal: {rollup.window: 6d}
limits:
  - rollup.window >= 5d
  - rollup.annualLoss < 45M USD
  - rollup.pricedLoss < 2.5B USD
