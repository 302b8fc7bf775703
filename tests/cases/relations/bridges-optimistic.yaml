# An attacker censors the challenges of a fraudulent message for the whole window.
# Weaker: bridge.watchers=1
version: 1
campaign: bridges-optimistic
paths: 16
scenario:
  horizon: 1d
  tick: 30m
  stressTick: 30m
  instances:
    chain: {kind: proof-of-stake-chain}
    bridge: {kind: optimistic-bridge, chain: chain, tvl: 300M USD, window: 6h, watchers: 3, limit: token-bucket,
      bucketCapacity: 50M USD, bucketRate: 1 USD/s, immutable: true}
  stress:
    - {name: censor, at: 1h, attack: challenge-censorship, target: bridge, budget: 500M USD, claim: 100M USD,
        defenderBudget: 1k USD, rational: false, fixed: all}
limits:
  - bridge.stolen.p50 < 10M USD
  - bridge.annualLoss < 10B USD
  - bridge.pricedLoss < 10B USD
