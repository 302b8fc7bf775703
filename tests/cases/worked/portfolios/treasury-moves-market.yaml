# What does a sale cost if it lowers the price for good?
# Every 250k USD sold takes 1 % off the price. Tokens worth 5M fetch about 25M * (1 - exp(-0.2)) = 4.53M, or 25M * ln
# 1.2 = 4.56M if the sales count at the falling price. The cost is 440k to 470k. A later crash adds nothing.
# shortage: dao.saleCost 410000 490000
version: 1
campaign: treasury-moves-market
paths: 8
scenario:
  horizon: 15d
  tick: 3h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr, impactDepth: 250k USD}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 0 bps}
    dao: {kind: treasury, router: dex, ownRouter: own, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
          saleShare: 10 %, saleTime: 10d}
  stress:
    - {at: 12d, shock: price-jump, market: token, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise dao.saleCost.mean
