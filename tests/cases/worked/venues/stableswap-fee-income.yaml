# What do the providers of a stableswap pool earn in ten calm days?
# A fifth of the pool trades each day at 4 bps, which makes 0.08 % in ten days. A pool that is paused for the last six
# earns 0.032 %, or 32k USD.
# ordinary: pool.lpReturn 0.00072 0.00088
# shortage: paused.lpReturn 0.00029 0.00035
# shortage: paused.fees 29000 35000
version: 1
campaign: stableswap-fee-income
seed: 1
paths: 8
scenario:
  horizon: 10d
  tick: 1h
  instances:
    coin: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    pool: {kind: stableswap-venue, market: coin, turnover: 0.2 /d, volumeElasticity: 0, liquiditySpeed: 0 /yr}
    paused: {kind: stableswap-venue, market: coin, turnover: 0.2 /d, volumeElasticity: 0, liquiditySpeed: 0 /yr}
  stress:
    - {name: paused-pause, at: 4d, shock: pause, target: paused, for: 30d}
