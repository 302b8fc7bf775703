# Expected: Open CaseNotLimited
# A rule on the window does not show that a shorter one is safe.
version: 1
campaign: only-a-rule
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
