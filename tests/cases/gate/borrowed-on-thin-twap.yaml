# Expected: Open RouteProfitable
# TOK is no collateral, but 4M USD of it can be borrowed against ETH at a price that is cheap to lower.
version: 1
campaign: borrowed-on-thin-twap
seed: 1
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth}
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 200k USD, fee: 0 bps, refillTime: 12s}
    twap: {kind: twap-oracle, venue: pool, window: 10m, cadence: 12s}
    lender: {kind: cdp-lending, positions: {file: data/borrowed-positions.csv, assets: data/borrowed-assets.csv},
             oracles: {ETH: feed, TOK: twap}, routers: {ETH: venue, TOK: pool}}
limits: [lender.badDebt.p95 < 100k USD]
