# What does it cost to sell 50M USD in five blocks into a pool of 50M a side?
# Without arbitrage the tokens would fetch 25M. Arbitrageurs remove a fifth of the impact after each block, which raises
# the proceeds to about 28.5M. The cost is about 21.5M.
# shortage: dao.saleCost 18000000 25000000
version: 1
campaign: treasury-sells-in-five-blocks
paths: 8
scenario:
  horizon: 10m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, fee: 30 bps, turnover: 0 /yr,
          liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: dex, ownRouter: own, ether: 0 USD, expenses: 0 USD/d, saleShare: 100 %,
          ownTokens: 50M USD, saleTime: 60s}
objectives:
  answer: minimise dao.saleCost.mean
