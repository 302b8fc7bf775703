# Expected: Fail LimitExceeded
# A budget of 200M USD takes the 2B.
version: 1
campaign: unstated-budget
paths: 128
scenario:
  horizon: 6h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: proof-of-stake-chain}
    b: {kind: optimistic-bridge, chain: eth, immutable: true, tvl: 2B USD, window: 2h}
  stress:
    - {name: claim, at: 1h, attack: challenge-censorship, target: b, claim: 2B USD, defenderBudget: 30M USD, budget: 200M USD}
limits:
  - b.stolen.p95 < 1M USD
  - b.annualLoss < 40M USD
