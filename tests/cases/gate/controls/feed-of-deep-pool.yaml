# The control of feed-of-thin-pool. Moving this pool costs more than the lender holds.
version: 1
campaign: feed-of-deep-pool
seed: 1
paths: 64
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 2B USD, arbitrageTiming: next-tick}
    twap: {kind: push-feed, venues: [pool], market: token}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
limits:
  - lender.badDebt.p90 < 100k USD
