# Only 10k USD can be owed against the token. The other 300M USD do not depend on its price.
version: 1
campaign: small-collateral-on-twap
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
    pool: {kind: constant-product-venue, market: token, liquidity: 200M USD}
    twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
    lender: {kind: cdp-lending,
             positions: {file: small-collateral-positions.csv, assets: small-collateral-assets.csv},
             oracles: {ETH: feed, TOK: twap}, routers: {ETH: venue, TOK: pool}}
limits: [lender.badDebt.p95 < 100k USD]
