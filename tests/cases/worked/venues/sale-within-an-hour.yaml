# How many times a pool's depth is sold in the worst hour?
# Sales of 1M USD in half an hour meet a depth of 509k USD at 2 %, which gives 1.96.
# ordinary: own.hourlyFlowToDepth 1.47348 2.4558
version: 1
campaign: sale-within-an-hour
seed: 1
paths: 8
scenario:
  horizon: 3h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    seller: {kind: treasury, router: pool, ownRouter: own, dollars: 100M USD, ownTokens: 1M USD, saleShare: 100 %,
             saleTime: 30m, ether: 39M USD}
