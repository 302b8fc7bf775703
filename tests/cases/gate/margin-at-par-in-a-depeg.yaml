# Expected: Open FreeCredit
# No account holds the token. Once it costs 0.80 and counts as 0.95, anyone can take 7M of the exchange's 45M USD.
version: 1
campaign: margin-at-par-in-a-depeg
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
      cohorts: 2, collateralOracle: price, collateralRouter: pool, collateralShare: 0 %, collateralHaircut: 5 %}
  stress:
    - {at: 20m, shock: price-jump, market: tok, size: -20 %, recovery: 0s}
limits:
  - perps.badDebt.p95 < 1M USD
