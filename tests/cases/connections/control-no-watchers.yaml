# Without watchers, the claim of watchers-host-is-down takes all 100M although the host is up.
# status: Fail
# mean: b.stolen 95e6 105e6
version: 1
campaign: control-no-watchers
paths: 128
scenario:
  horizon: 6h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: proof-of-stake-chain}
    cloud: {kind: shared-host}
    b: {kind: optimistic-bridge, chain: eth, host: cloud, immutable: true, tvl: 100M USD, window: 2h, watchers: 0}
  stress:
    - {name: claim, at: 1h, attack: challenge-censorship, target: b, budget: 100k USD, defenderBudget: 10M USD, rational: false}
limits:
  - b.stolen.p95 < 1M USD
  - b.annualLoss < 10M USD
