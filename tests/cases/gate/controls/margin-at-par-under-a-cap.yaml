# The exchange accepts 2M tokens. If they cost 0.80 and count as 0.95, it loses at most 300k USD.
version: 1
campaign: margin-at-par-under-a-cap
paths: 80
scenario:
  horizon: 1h
  tick: 5m
  stressTick: 5m
  instances:
    tok: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    price: {kind: fixed-price-oracle, market: tok, price: 1 USD}
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 45M USD, leverage: 2, leverageSpread: 0,
      cohorts: 2, collateralOracle: price, collateralRouter: pool, collateralShare: 0 %, collateralCap: 2M USD}
  stress:
    - {at: 20m, shock: price-jump, market: tok, size: -20 %, recovery: 0s}
limits:
  - perps.badDebt.p95 < 1M USD
