# How far behind is a TWAP while the price falls by 20 % in ten hours, in ticks of 15 minutes?
# The log price falls by 0.0372 % a minute, and an average is half its window behind. That is 0.56 % for 30 minutes, and
# 0.19 % for ten.
# ordinary: long.lag 0.005 0.0061
# ordinary: short.lag 0.0016 0.0022
version: 1
campaign: twap-with-long-ticks
seed: 1
paths: 8
scenario:
  horizon: 10h
  tick: 15m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    long: {kind: twap-oracle, venue: pool}
    short: {kind: twap-oracle, venue: pool, window: 10m}
  stress:
    - {at: 0s, shock: price-jump, market: eth, size: -20 %, fall: 10h, recovery: 0s}
