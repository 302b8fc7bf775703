# At a kink of 85 %, the lender has 15 % of its deposits in cash, and 5 % are asked for.
# status: Pass
version: 1
campaign: control-slightly-higher-kink
paths: 64
scenario:
  horizon: 4h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 2B USD}
    feed: {kind: push-feed, market: eth}
    lender: {kind: cdp-lending, oracle: feed, router: pool, cohorts: 4, debt: 100M USD, initialUtilisation: 80 %, fillToKink: true}
  stress:
    - {at: 30m, shock: price-jump, market: eth, size: -10 %, fall: 2h}
    - {at: 10m, shock: liquidity-flight, venue: lender, fraction: 5 %, halfLife: 5m}
current: {lender.rateKink: 80 %}
presets:
  proposal: {lender.rateKink: 85 %}
limits:
  - lender.badDebt.p95 < 1M USD
  - lender.withdrawalQueue.p95 < 1M USD
