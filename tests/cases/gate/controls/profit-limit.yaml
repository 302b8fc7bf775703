# The fund must end in profit, and does. It starts without one, so neither limit has a peak.
version: 1
campaign: profit-limit
scenario:
  horizon: 30d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2500 USD, volatility: 10 %/yr, drift: 100 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD}
    feed: {kind: push-feed, market: eth}
    fund: {kind: balanced-portfolio, oracle: feed, router: pool, value: 500k USD, weight: 10 %}
limits: [fund.lost.p75 < 0 %, fund.netAssetValue.p25 > 501k USD]
paths: 80
