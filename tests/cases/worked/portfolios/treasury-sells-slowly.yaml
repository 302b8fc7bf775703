# What does a slow sale of 8M USD cost in a pool?
# It pays the fee of 0.3 %, at a price that arbitrage leaves one fee below the market. That is 48k.
# ordinary: dao.saleCost 44000 52000
version: 1
campaign: treasury-sells-slowly
paths: 8
scenario:
  horizon: 35d
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, fee: 30 bps, turnover: 0 /yr,
          liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: dex, ownRouter: own, ether: 0 USD, expenses: 0 USD/d, saleShare: 100 %,
          ownTokens: 8M USD, saleTime: 30d}
objectives:
  answer: minimise dao.saleCost.mean
