# How far from the market are averages of a pool over four hours, if the price falls by 10 % after one?
# The error starts at 0.105. A TWAP of 30 minutes removes it linearly: 0.105 * 15 / 240 = 0.0066.
# If its pool is paused for the next hour, the whole error lasts 60 minutes longer: 0.105 * 75 / 240 = 0.033. The last
# trade is then an hour old. An average with a half-life of 10 minutes has 14.4 minutes in place of 15.
# A fixed price stays wrong for three hours of four: 0.079.
# ordinary: twap.lag 0.0059 0.0073
# shortage: late.lag 0.031 0.035
# shortage: late.age 3400 3800
# shortage: ema.lag 0.031 0.035
# shortage: fixed.lag 0.077 0.081
version: 1
campaign: averages-after-a-jump
seed: 1
paths: 8
scenario:
  horizon: 4h
  tick: 2m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    paused: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, refillTime: 0s,
             turnover: 0 /yr, liquiditySpeed: 0 /yr}
    twap: {kind: twap-oracle, venue: pool}
    late: {kind: twap-oracle, venue: paused}
    ema: {kind: ema-oracle, venue: paused}
    fixed: {kind: fixed-price-oracle, market: eth}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
    - {name: paused-pause, at: 1h, shock: pause, target: paused, for: 1h}
