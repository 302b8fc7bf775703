# Keepers must sell several times the reserves of the only pool of a token.
version: 1
campaign: illiquid-token
seed: 1
paths: 384
extraPaths: 0
scenario:
  horizon: 24h
  tick: 3m
  stressTick: 3m
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 100 %/yr, assetClass: long-tail}
    pool: {kind: constant-product-venue, market: token, liquidity: 4M USD, fee: 30 bps, turnover: 0 /yr}
    feed: {kind: push-feed, market: token, heartbeat: 1h, deviation: 1 %}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, cohorts: 16,
              liquidationThreshold: 65 %, liquidationBonus: 10 %, policy: top-up}
  stress:
    - {at: 2h, shock: price-jump, market: token, size: -40 %, fall: 12h, recovery: 0s}
sweep:
  lending.liquidationThreshold: [65 %]
current: {lending.liquidationThreshold: 65 %}
objectives:
  loss: minimise lending.badDebt.es99
limits:
  - lending.badDebt.p99 < 200k USD
