# The limit holds with the default borrowers. With passive borrowers, the bad debt exceeds it.
version: 1
campaign: library
seed: 1
paths: 64
extraPaths: 0
scenario:
  horizon: 3h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, refillTime: 5m}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracles: {ETH: feed}, routers: {ETH: pool},
              positions: {file: positions.csv, assets: assets.csv}, policy: top-up}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 30d}
limits:
  - lending.badDebt.p90 < 115k USD
assumptions:
  lending.responsiveShare: [0 %]
