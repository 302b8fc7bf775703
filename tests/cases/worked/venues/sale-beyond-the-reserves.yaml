# What is the slippage of selling 450M USD in five blocks into reserves of 50M?
# The first sale of 90M USD loses 90 / (50 + 90) = 64 %.
# shortage: own.slippage 0.48243 0.804051
version: 1
campaign: sale-beyond-the-reserves
seed: 1
paths: 8
scenario:
  horizon: 10m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    seller: {kind: treasury, router: pool, ownRouter: own, dollars: 100M USD, ownTokens: 450M USD, saleShare: 100 %,
             saleTime: 60s, ether: 39M USD}
