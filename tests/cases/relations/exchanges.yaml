# An exchange that liquidates into a thin market.
# Weaker: perps.initialInsuranceFund=0 USD
# Weaker: perps.openInterest=400M USD
version: 1
campaign: exchanges
paths: 16
scenario:
  horizon: 20m
  tick: 10s
  stressTick: 10s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 2M USD}
    perps: {kind: perpetual-margin, oracle: feed, router: dex, openInterest: 200M USD, leverage: 2.5, cohorts: 8,
      marginMode: cross, initialMargin: 5 %, initialInsuranceFund: 100k USD, initialBackstop: 0 USD}
  stress:
    - {name: crash, at: 1m, shock: price-jump, market: eth, size: -30 %, fall: 10m, recovery: 0s}
limits:
  - perps.badDebt.p50 < 500k USD
