# Expected: Open RuleOutlastsHorizon
# On day 30 the 5th percentile of the price is 2000 * exp(-0.026 - 1.645 * 0.229) = 1336, so the put pays 100M * (1 -
# 1336 / 1600) = 16.5M, against a limit of 1M.
version: 1
campaign: put-expires-later
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
    fund:
      kind: rule
      every: 1h
      notional: 100M USD
      strike: 1600 USD
      expiry: 30d
      exposure: notional
      start: {time: 0s, paid: 0 USD}
      step:
        paid: if(time <= expiry and time + dt > expiry, notional * max(1 - eth.price / strike, 0), paid)
        time: time + dt
      losses:
        loss: paid
limits:
  - fund.loss.p95 < 1M USD
