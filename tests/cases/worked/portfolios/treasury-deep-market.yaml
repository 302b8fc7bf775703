# What does a treasury pay to sell in a deep market, and what has it left after three months?
# It sells 4M USD of tokens for a fee of 0.3 %, or 12k. It began with 15M in dollars and ether, and spends 20k a day for
# 90 or 91 days. That leaves 15M + 3.988M - 1.8M = 17.188M, or 20k less.
# ordinary: dao.saleCost 11900 12100
# ordinary: dao.liquidReserves 17160000 17190000
# ordinary: dao.isInsolvent 0 0
version: 1
campaign: treasury-deep-market
paths: 8
scenario:
  horizon: 91d
  tick: 1d
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    dao: {kind: treasury, router: dex, ownRouter: own, dollars: 5M USD, ether: 10M USD, ownTokens: 40M USD,
          saleShare: 10 %, saleTime: 20d, expenses: 20k USD/d, paymentInterval: 30d}
objectives:
  answer: minimise dao.saleCost.mean
