# Does a treasury pay for the fall that another seller caused earlier?
# No. A whale lowers the price by about a fifth in the first two days. The treasury later sells ether for a bill of 10k
# USD, and pays the fee of 0.3 %, or 30 USD. The whale sells through a router, and receives 25M * ln 1.2 = 4.558M for
# 5M, less 12k for fees.
# shortage: dao.saleCost 29 34
# shortage: whale.saleCost 430000 480000
version: 1
campaign: treasury-sells-after-whale
paths: 8
scenario:
  horizon: 7d
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr, impactDepth: 250k USD}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [dex]}
    whale: {kind: treasury, router: dex, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, saleShare: 100 %,
            ownTokens: 5M USD, saleTime: 2d}
    dao: {kind: treasury, router: dex, ownRouter: dex, ether: 1M USD, expenses: 2k USD/d, paymentInterval: 5d,
      ownTokens: 250M USD}
objectives:
  answer: minimise dao.saleCost.mean
