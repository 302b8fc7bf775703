# When is service back?
# The only pool is paused for 10 hours.
# ordinary: service.recoveryTime 35000 37000
version: 1
campaign: recovery-after-pause
seed: 1
paths: 8
scenario:
  horizon: 3d
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    service:
      kind: service-level
      parts: [pool]
  stress:
  - {at: 1d, shock: pause, target: pool, for: 10h}
objectives: {checked: minimise service.recoveryTime.mean}
