# With 60 % of the validators offline, the inactivity leak burns about 40 % of all stake by day 27.
version: 1
campaign: leak
description: Most validators go offline for five weeks.
seed: 1
paths: 32
scenario:
  horizon: 40d
  tick: 2h
  instances:
    coin: {kind: gbm-market, spot: 80 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: coin, unbondingTime: 21d, securedValue: 2000M USD, faultRate: 0 /yr}
    chain: {kind: proof-of-stake-chain, market: coin, stake: stake}
  stress:
  - {name: 'off', at: 1d, shock: validators-offline, stake: stake, share: 60 %, for: 35d}
sweep:
  off.severity: [0, 1]
