# A lender has 10M USD of cash and an LTV of 75 %. Its only loan stays safe at a third of the token's price.
version: 1
campaign: free-credit
paths: 80
extraPaths: 0
scenario:
  horizon: 4h
  instances:
    tok: {kind: gbm-market, spot: 100 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 1B USD}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, oracle: feed, router: pool, positions: {file: positions.csv, assets: assets.csv}}
limits: [lender.badDebt.p95 < 500k USD]
