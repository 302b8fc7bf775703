# What do providers lose to arbitrageurs if the coin slides to 0.90 USD in two hours, in ticks of ten minutes?
# The price falls by 1.76 bps a block. Net of the fee, the pool overpays by half of that on the 3.9M USD that it pays
# out. That is 340 USD of 10M more than a trader loses who buys the same coins at the market price.
# shortage: pool.lpReturn -0.000042 -0.000026
version: 1
campaign: stableswap-gradual-depeg
seed: 1
paths: 8
scenario:
  horizon: 3h
  tick: 10m
  instances:
    coin: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    pool: {kind: stableswap-venue, market: coin, liquidity: 10M USD, fee: 30 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
  stress:
    - {at: 10m, shock: price-jump, market: coin, size: -10 %, fall: 2h, recovery: 0s}
