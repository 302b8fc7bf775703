# The host of the watchers is down from 0:30 to 4:30. The window of the claim runs from 1:00 to 3:00, so no watcher
# disputes it, and all 100M are lost.
# status: Fail
# mean: b.stolen 95e6 105e6
version: 1
campaign: watchers-host-is-down
paths: 128
scenario:
  horizon: 6h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: proof-of-stake-chain}
    cloud: {kind: shared-host}
    b: {kind: optimistic-bridge, chain: eth, host: cloud, immutable: true, tvl: 100M USD, window: 2h}
  stress:
    - {at: 30m, shock: pause, target: cloud, for: 4h}
    - {name: claim, at: 1h, attack: challenge-censorship, target: b, budget: 100k USD, defenderBudget: 10M USD, rational: false}
limits:
  - b.stolen.p95 < 1M USD
  - b.annualLoss < 10M USD
