# An error of 10 % stays within the haircut of about 20 %.
# Half of a pool of 1B USD is still too deep to push.
version: 1
campaign: small-gaps-are-sound
paths: 72
scenario:
  horizon: 3h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: twap-oracle, venue: pool, window: 10m}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD, arbitrageTiming: next-tick}
    l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 0s}
    - {at: 1h, shock: oracle-error, oracle: feed, size: 10 %, for: 1h}
limits:
  - l.badDebt.p95 < 500k USD
