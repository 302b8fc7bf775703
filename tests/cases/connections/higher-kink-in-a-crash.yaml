# A kink of 99 % lets borrowers take nearly all cash. A fall of the price does not test that.
# status: Open
version: 1
campaign: higher-kink-in-a-crash
paths: 64
scenario:
  horizon: 4h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 2B USD}
    feed: {kind: push-feed, market: eth}
    lender: {kind: cdp-lending, oracle: feed, router: pool, cohorts: 4, debt: 100M USD, initialUtilisation: 80 %}
  stress:
    - {at: 30m, shock: price-jump, market: eth, size: -10 %, fall: 2h}
current: {lender.rateKink: 80 %}
presets:
  proposal: {lender.rateKink: 99 %}
limits:
  - lender.badDebt.p95 < 1M USD
