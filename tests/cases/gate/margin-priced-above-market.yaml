# Expected: Open RouteProfitable
# A token that costs 0.80 counts as 0.95 of margin, so anyone can withdraw more against it than it costs.
version: 1
campaign: margin-priced-above-market
paths: 80
scenario:
  horizon: 1h
  tick: 5m
  stressTick: 5m
  instances:
    tok: {kind: gbm-market, spot: 0.8 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    price: {kind: fixed-price-oracle, market: tok, price: 1 USD}
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 45M USD, leverage: 2, leverageSpread: 0,
      cohorts: 2, collateralOracle: price, collateralRouter: pool, collateralShare: 0 %, collateralHaircut: 5 %}
limits:
  - perps.badDebt.p95 < 1M USD
