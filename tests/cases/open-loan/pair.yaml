# A loan of 7M USD has collateral of 5M USD after the fall. The oracle does not move, so the loan is still open at the
# end. Its bad debt of 2M USD is a fifth of the deposits.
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
    lender: {kind: cdp-lending, oracle: feed, router: pool, positions: {file: positions.csv, assets: assets.csv}}
  stress:
    - {name: fall, at: 10m, shock: price-jump, market: eth, size: -50 %}
