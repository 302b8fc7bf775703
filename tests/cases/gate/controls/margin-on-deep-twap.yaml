# Raising the token's price by more than the haircut costs more than the exchange's 45M USD.
version: 1
campaign: margin-on-deep-twap
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  stressTick: 12s
  instances:
    tok: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 100B USD}
    price: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 45M USD, leverage: 2, leverageSpread: 0,
      cohorts: 2, collateralOracle: price, collateralRouter: pool, collateralShare: 0 %, collateralHaircut: 20 %}
limits:
  - perps.badDebt.p95 < 1M USD
