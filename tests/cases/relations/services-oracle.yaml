# An attacker censors the disputes of a false price for the whole window.
# Weaker: oracle.watchers=1
version: 1
campaign: services-oracle
paths: 16
scenario:
  horizon: 12h
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    chain: {kind: proof-of-stake-chain}
    oracle: {kind: optimistic-oracle, chain: chain, market: eth, window: 2h, bond: 50k USD, watchers: 3}
  stress:
    - {name: censor, at: 1h, attack: challenge-censorship, target: oracle, budget: 500M USD, claim: 100M USD,
        defenderBudget: 1k USD, rational: false, fixed: all}
limits:
  - oracle.falseAccepted.prob < 40 %
