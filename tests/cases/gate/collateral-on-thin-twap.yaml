# Expected: Open RouteProfitable
# The lender names no attackAsset, but lends 16.8M USD against a token whose price is cheap to move.
version: 1
campaign: collateral-on-thin-twap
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
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    lender: {kind: cdp-lending,
             positions: {file: data/thin-collateral-positions.csv, assets: data/thin-collateral-assets.csv},
             oracles: {ETH: feed, TOK: twap}, routers: {ETH: venue, TOK: pool}}
limits: [lender.badDebt.p95 < 100k USD]
