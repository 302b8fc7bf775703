# Expected: Fail LimitExceeded
# The thief pledges the stolen tokens, and the exchange loses at least that 7M.
version: 1
campaign: stolen-margin-without-thief
paths: 80
scenario:
  horizon: 12h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 75M USD,
      bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 3h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    price: {kind: push-feed, market: tok}
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 45M USD, leverage: 2, leverageSpread: 0,
      cohorts: 2, collateralOracle: price, collateralRouter: pool, collateralShare: 0 %, collateralHaircut: 5 %}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
    - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, market: tok, venue: pool, pace: 1M USD/s}
limits:
  - perps.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
