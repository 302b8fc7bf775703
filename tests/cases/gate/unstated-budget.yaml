# Expected: Open RouteProfitable
# Returnable bonds of 194M USD exhaust the defenders and take 2B. The file does not state what an attacker can raise.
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
    - {name: claim, at: 1h, attack: challenge-censorship, target: b, claim: 2B USD, defenderBudget: 30M USD}
limits:
  - b.stolen.p95 < 1M USD
  - b.annualLoss < 40M USD
