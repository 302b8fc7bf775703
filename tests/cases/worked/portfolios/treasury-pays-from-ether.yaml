# How likely is ether worth 20M USD to run out before twelve monthly bills of 1M are paid?
# A simulation of twelve lognormal monthly prices at a volatility of 80 %, with one bill paid at each, runs out in
# 28.4 % of its trials. The standard error of 512 paths is 2 %.
# shortage: dao.isInsolvent 0.22 0.35
version: 1
campaign: treasury-pays-from-ether
paths: 512
scenario:
  horizon: 370d
  tick: 1d
  instances:
    eth: {kind: gbm-market, volatility: 80 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 30 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 20M USD, ownTokens: 0 USD, expenses: 12M USD/yr}
objectives:
  answer: minimise dao.isInsolvent.mean
