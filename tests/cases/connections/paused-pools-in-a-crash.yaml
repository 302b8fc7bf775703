# The price halves while the pools trade, and halves again while they are paused. A constant-product pool of 100M then
# holds 35.4M in dollars, and tokens that were worth as much and are now worth 17.7M. Holding the initial reserves would
# have left 62.5M, so its providers lose 1 - 53.0 / 62.5 = 15.1 %. A weighted pool with equal weights is the same.
# mean: pool.tvl 52.5e6 53.6e6
# mean: pool.impermanentLoss 0.147 0.155
# mean: weighted.tvl 52.5e6 53.6e6
# mean: weighted.impermanentLoss 0.147 0.155
version: 1
campaign: paused-pools-in-a-crash
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, fee: 0 %,
      liquiditySpeed: 0 /yr}
    weighted: {kind: weighted-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, fee: 0 %,
      liquiditySpeed: 0 /yr, weightBase: 50 %}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -50 %}
    - {at: 2h, shock: pause, target: pool, for: 1d}
    - {at: 2h, shock: pause, target: weighted, for: 1d}
    - {at: 150m, shock: price-jump, market: eth, size: -50 %}
