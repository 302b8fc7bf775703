# How far is a pool without arbitrage from a market that halves at half-time?
# It is ln 2 away for half of the time, or 0.347 on average.
# shortage: pool.mispricing 0.25993 0.433217
version: 1
campaign: pool-without-arbitrage
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr,
           arbitrage: false}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
