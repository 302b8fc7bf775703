# Expected: Open BufferExhausted
# The fund is empty, and deleveraged traders lose about 7M. The limit on unpaidLoss is on a later absorber, which
# loses nothing.
version: 1
campaign: other-remainder-limited
paths: 96
scenario:
  horizon: 90m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    book: {kind: aggregator-venue, market: eth, depthAt2Percent: 2M USD}
    feed: {kind: push-feed, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 200M USD, leverage: 2.5, cohorts: 8,
      initialInsuranceFund: 1M USD}
  stress:
    - {name: crash, at: 30m, shock: price-jump, market: eth, size: -25 %, fall: 0s, recovery: 0s}
limits: [perps.insuranceDraw.p95 < 2M USD, perps.unpaidLoss.p95 < 100k USD]
