# Expected: Open BufferExhausted
# The fund of 1M can never pay 2M. It runs out after the horizon, and deleveraged traders bear the rest without a
# limit.
version: 1
campaign: fund-empty-after-horizon
paths: 96
scenario:
  horizon: 1h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 30 %/yr}
    book: {kind: aggregator-venue, market: eth, depthAt2Percent: 200k USD}
    feed: {kind: push-feed, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 200M USD, leverage: 2.5, leverageSpread: 0.5,
      cohorts: 8, initialInsuranceFund: 1M USD}
  stress:
    - {name: crash, at: 55m, shock: price-jump, market: eth, size: -50 %, fall: 2h, recovery: 0s}
limits: [perps.insuranceDraw.p95 < 2M USD]
