# Expected: Open HorizonTooShort
# A target for the end must still hold once the crash has run its course.
version: 1
campaign: profit-before-crash
scenario:
  horizon: 30d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2500 USD, volatility: 10 %/yr, drift: 100 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD}
    feed: {kind: push-feed, market: eth}
    fund: {kind: balanced-portfolio, oracle: feed, router: pool, value: 500k USD, weight: 10 %}
  stress:
  - {at: 29d, shock: price-jump, market: eth, size: -50 %, fall: 40d}
limits: [fund.lost.p75 < 0 %]
paths: 80
