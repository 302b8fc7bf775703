# What is the slippage of selling 1M USD in five blocks into reserves of 50M?
# Each sale of 200k USD loses 0.4 % and the fee of 0.3 %.
# ordinary: own.slippage 0.00522018 0.0087003
version: 1
campaign: small-sale-in-a-pool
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
    seller: {kind: treasury, router: pool, ownRouter: own, dollars: 100M USD, ownTokens: 1M USD, saleShare: 100 %,
             saleTime: 60s, ether: 39M USD}
