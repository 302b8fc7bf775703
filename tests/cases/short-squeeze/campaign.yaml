# A stylised squeeze of CRV. Debt exceeds collateral by about 4M USD, and the price recovers before keepers can act.
version: 1
campaign: short-squeeze
paths: 384
scenario:
  horizon: 24h
  tick: 6m
  instances:
    crv: {kind: gbm-market, spot: 0.48 USD, volatility: 10 %/yr}
    feed: {kind: push-feed, market: crv}
    venue: {kind: aggregator-venue, market: crv, depthAt2Percent: 380k USD}
    lending: {kind: cdp-lending, rules: aave-3.0, oracles: {CRV: feed}, routers: {CRV: venue}, policy: passive,
              positions: {file: positions.csv, assets: assets.csv}}
  stress:
    - {at: 1h, shock: price-jump, market: crv, size: +54 %, fall: 6h, recovery: 3h}
limits:
  - lending.badDebt.p99 < 440k USD
