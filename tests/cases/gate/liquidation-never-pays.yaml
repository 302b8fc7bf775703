# Expected: Open HorizonTooShort
# The oracle stays over 20 % above the market and the bonus is 5 %, so no loan can be liquidated again. After 7 days,
# VaR 95 is 1.15M USD.
version: 1
campaign: liquidation-never-pays
paths: 128
scenario:
  horizon: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 70 %/yr}
    wrapped: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
    feed: {kind: push-feed, market: eth}
    rate: {kind: exchange-rate-oracle, market: wrapped, underlying: feed}
    pool: {kind: constant-product-venue, market: wrapped, liquidity: 200M USD}
    l: {kind: cdp-lending, oracle: rate, router: pool, debt: 50M USD, cohorts: 4, liquidationThreshold: 75 %, minInitialHealthFactor: 1.1, ratioHigh: 2.5}
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: wrapped, size: -18 %}
limits:
  - l.badDebt.p95 < 500k USD
