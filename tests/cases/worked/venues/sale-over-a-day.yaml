# How many times a pool's depth is sold in the worst hour, in ticks of four hours?
# Sales of 10M USD an hour meet a depth of 509k USD at 2 %, which gives 19.6.
# shortage: own.hourlyFlowToDepth 14.7348 24.558
version: 1
campaign: sale-over-a-day
seed: 1
paths: 8
scenario:
  horizon: 2d
  tick: 4h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    seller: {kind: treasury, router: pool, ownRouter: own, dollars: 100M USD, ownTokens: 240M USD, saleShare: 100 %,
             saleTime: 1d, ether: 39M USD}
