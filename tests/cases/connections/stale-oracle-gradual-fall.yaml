# Arbitrageurs fill the cap of 30M with shorts at the frozen price of 2000 and close them at 1600. The pool pays 30M *
# (20 % - 12 bps) = 5.96M, however slow the fall.
# status: Fail
# mean: p.providerLoss 0.055 0.063
version: 1
campaign: stale-oracle-gradual-fall
paths: 64
scenario:
  horizon: 8h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    feed: {kind: push-feed, market: eth, nodeBias: 0, nodeNoise: 0, nodeAvailability: 100 %}
    p: {kind: pool-perpetuals, oracle: feed, pool: 100M USD, openInterestCap: 30M USD, borrowFee: 0 /yr, volume: 0 USD/d, informedVolume: 2B USD/d}
  stress:
    - {at: 30m, shock: pause, target: feed, for: 6h}
    - {at: 1h, shock: price-jump, market: eth, size: -20 %, fall: 4h}
limits:
  - p.providerLoss.p95 < 2 %
