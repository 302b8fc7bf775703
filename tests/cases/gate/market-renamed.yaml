# Expected: Open HoldsOnlyWhile
# A token at 2 USD is not as liquid as ETH, although its name starts with "ether".
version: 1
campaign: market-renamed
seed: 1
paths: 24
scenario:
  horizon: 2h
  tick: 1m
  instances:
    ether-fi: {kind: gbm-market, spot: 2 USD, volatility: 60 %/yr}
    pool: {kind: constant-product-venue, market: ether-fi, liquidity: 100M USD}
    feed: {kind: push-feed, market: ether-fi}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: ether-fi, size: -35 %, fall: 1h, recovery: 0s}
limits: [lending.badDebt.p75 < 600k USD]
