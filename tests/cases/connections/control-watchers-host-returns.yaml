# The host returns at 1:30, which leaves the watchers 90 minutes of the window. They need a few, so the claim succeeds
# only with the usual probability of 0.2 %.
# mean: b.stolen 0 2e6
version: 1
campaign: control-watchers-host-returns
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
    - {at: 30m, shock: pause, target: cloud, for: 1h}
    - {name: claim, at: 1h, attack: challenge-censorship, target: b, budget: 100k USD, defenderBudget: 10M USD, rational: false}
