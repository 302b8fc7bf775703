# An options exchange with portfolio margin.
# Weaker: exchange.initialInsuranceFund=0 USD
version: 1
campaign: options-margin
paths: 16
scenario:
  horizon: 2h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 30 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    exchange: {kind: portfolio-margin, oracle: feed, router: pool, surface: surface, openInterest: 400M USD,
      expiries: 1, strikes: 4, levels: 2, marginModel: grid-16, initialInsuranceFund: 100k USD}
  stress:
    - {name: crash, at: 4m, shock: price-jump, market: eth, size: -60 %, fall: 30m, recovery: 0s}
limits:
  - exchange.badDebt.p50 < 1M USD
