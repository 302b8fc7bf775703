# How many orders wait, and how many are cancelled, if the only pool is paused for an hour?
# Users send 1M USD an hour and cancel after 30 minutes on average. At the end, 500k * (1 - exp(-2)) = 432k USD are
# waiting. The other 568k have been cancelled.
# shortage: router.userBacklog 380000 480000
# shortage: router.userCancelled 510000 630000
version: 1
campaign: users-wait-for-a-paused-pool
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, venues: [pool]}
    users: {kind: order-flow, market: eth, router: router, volume: 24M USD/d, tradeSize: 100 USD, volumeElasticity: 0}
  stress:
    - {name: pool-pause, at: 30m, shock: pause, target: pool, for: 1h}
