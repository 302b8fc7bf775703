# Expected: Open RouteProfitable
# A window of 30 minutes has 150 blocks. Even at 200k USD a block, censorship costs 30M and takes 300M. Nothing prices
# or stages it, and annualLoss leaves it out, so it was not checked.
version: 1
campaign: censorship-never-tested
paths: 128
scenario:
  horizon: 1d
  tick: 10m
  instances:
    l1: {kind: proof-of-stake-chain}
    bridge: {kind: optimistic-bridge, chain: l1, tvl: 300M USD, window: 30m, watchers: 5, immutable: true}
limits:
  - bridge.stolen.p95 < 1M USD
  - bridge.annualLoss < 9M USD
