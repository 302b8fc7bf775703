# Control. The same fall as a jump costs the pool 5.96M.
# status: Fail
# mean: p.providerLoss 0.055 0.063
version: 1
campaign: stale-oracle-instant-fall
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
    - {at: 1h, shock: price-jump, market: eth, size: -20 %, fall: 0s}
limits:
  - p.providerLoss.p95 < 2 %
