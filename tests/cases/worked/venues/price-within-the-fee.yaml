# How far is a pool's price from the market on a calm day?
# It wanders within the fee of 0.3 % and rests on its edges, so the mean is a little above 0.15 %.
# ordinary: pool.mispricing 0.001275 0.002125
version: 1
campaign: price-within-the-fee
seed: 1
paths: 8
scenario:
  horizon: 6h
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
