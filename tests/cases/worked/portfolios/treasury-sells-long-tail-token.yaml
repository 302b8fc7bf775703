# What does it cost to sell 16M USD of a long-tail token over a month?
# The pool has a depth of 250k per 1 %, and 45 % of the impact lasts, so 55.6M of sales lower the log price by 1. The
# tokens fetch 55.6M * ln(1 + 16 / 55.6) = 14.06M, or 14.0M after fees. The cost is 2M.
# shortage: dao.saleCost 1900000 2100000
# shortage: dao.liquidReserves 13900000 14100000
version: 1
campaign: treasury-sells-long-tail-token
paths: 8
scenario:
  horizon: 35d
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr, assetClass: long-tail}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: constant-product-venue, market: token, liquidity: 100M USD, fee: 30 bps, turnover: 0 /yr,
          liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: dex, ownRouter: own, ether: 0 USD, expenses: 0 USD/d, saleShare: 100 %,
          ownTokens: 16M USD, saleTime: 30d}
objectives:
  answer: minimise dao.saleCost.mean
