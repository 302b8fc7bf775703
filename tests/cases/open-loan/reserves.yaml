# The loan of pair.yaml, at a lender that has a reserve for each asset.
version: 1
campaign: open-loan
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 1000 USD, volatility: 0 %/yr}
    feed: {kind: fixed-price-oracle, market: eth, price: 1000 USD}
    pool: {kind: constant-product-venue, market: eth}
    lender: {kind: cdp-lending, oracles: {ETH: feed}, routers: {ETH: pool},
      positions: {file: positions.csv, assets: assets.csv}}
  stress:
    - {name: fall, at: 10m, shock: price-jump, market: eth, size: -50 %}
