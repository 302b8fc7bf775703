# A pool that pays its traders' profits in a rally.
# Weaker: perps.pool=40M USD
version: 1
campaign: exchanges-pool
paths: 16
scenario:
  horizon: 16h
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    perps: {kind: pool-perpetuals, oracle: feed, market: eth, pool: 50M USD, openInterestCap: 40M USD,
      volume: 300M USD/d, informedVolume: 0 USD/d}
  stress:
    - {name: rally, at: 4h, shock: price-jump, market: eth, size: +60 %, fall: 6h, recovery: 0s}
limits:
  - perps.providerLoss.p50 < 5 %
