# Keepers sell over 1B USD of a staked token. Similar sales took stETH from 0.999 to 0.943 in May and June 2022.
version: 1
campaign: pegged-token
seed: 1
paths: 64
extraPaths: 0
scenario:
  horizon: 24h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
    token: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD, runSpeed: 0 /yr, impactDepth: 171M USD}
    pool: {kind: aggregator-venue, market: token, depthAt2Percent: 25M USD}
    feed: {kind: push-feed, market: token, heartbeat: 1h, deviation: 0.5 %}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 3B USD, cohorts: 16, policy: passive,
              liquidationThreshold: 80 %, liquidationBonus: 7 %}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -35 %, fall: 20h, recovery: 0s}
uncertainties: {}
objectives:
  loss: minimise lending.badDebt.mean
  sold: {report: pool.volume.mean}
  peg: {report: token.pegRatio.mean}
