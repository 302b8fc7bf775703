# A lender whose collateral and borrowed asset each have a feed with a deviation band.
version: 1
campaign: two-bands
paths: 128
scenario:
  horizon: 6h
  tick: 5m
  instances:
    aaa: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    bbb: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    pa: {kind: aggregator-venue, market: aaa, depthAt2Percent: 200M USD}
    pb: {kind: aggregator-venue, market: bbb, depthAt2Percent: 200M USD}
    fa: {kind: push-feed, market: aaa, heartbeat: 24h, deviation: 4 %}
    fb: {kind: push-feed, market: bbb, heartbeat: 24h, deviation: 4 %}
    lending: {kind: cdp-lending, positions: {file: positions.csv, assets: assets.csv}, oracles: {AAA: fa, BBB: fb}, routers: {AAA: pa, BBB: pb}}
limits:
  - lending.badDebt.p95 < 100k USD
