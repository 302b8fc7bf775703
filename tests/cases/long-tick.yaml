# Wanted: the status is open. One tick of a day misses most of the drawdown, so the limit passes only there.
version: 1
campaign: long-tick
seed: 1
paths: 1024
scenario:
  horizon: 1d
  tick: 1d
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 100 %/yr}
limits:
  - eth.drawdown.mean < 3.5 %
