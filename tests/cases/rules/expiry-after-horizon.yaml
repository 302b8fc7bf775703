# The put expires on day 30, when its VaR 95 is about 16M USD. Markets move only for three days.
version: 1
campaign: expiry-after-horizon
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
