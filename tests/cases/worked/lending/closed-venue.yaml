# How much debt waits if ETH falls by 10 % while the only venue is closed?
# All loans of 10M USD become unsafe, and keepers cannot sell.
# shortage: aave.lateLiquidations 9900000 10100000
version: 1
campaign: closed-venue
paths: 8
scenario:
  horizon: 4h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    router: {kind: optimal-router, venues: [eth-pool]}
    aave: {kind: cdp-lending, oracle: eth-feed, router: router, debt: 10M USD, cohorts: 8, ratioHigh: 1.25,
      responsiveShare: 0 %, policy: top-up}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
    - {name: eth-pool-pause, at: 50m, shock: pause, target: eth-pool, for: 130m}
objectives:
  answer: minimise aave.lateLiquidations.mean
