# Expected: Open HoldsOnlyWhile
# The token has a name that does not resemble ETH.
version: 1
campaign: market-renamed
seed: 1
paths: 24
scenario:
  horizon: 2h
  tick: 1m
  instances:
    ethfi: {kind: gbm-market, spot: 2 USD, volatility: 60 %/yr}
    pool: {kind: constant-product-venue, market: ethfi, liquidity: 100M USD}
    feed: {kind: push-feed, market: ethfi}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: ethfi, size: -35 %, fall: 1h, recovery: 0s}
limits: [lending.badDebt.p75 < 600k USD]
