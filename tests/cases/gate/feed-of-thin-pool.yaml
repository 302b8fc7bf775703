# Expected: Open RouteProfitable
# The nodes of a feed read one thin pool.
version: 1
campaign: feed-of-thin-pool
seed: 1
paths: 64
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD, arbitrageTiming: next-tick}
    twap: {kind: push-feed, venues: [pool], market: token}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
limits:
  - lender.badDebt.p90 < 100k USD
