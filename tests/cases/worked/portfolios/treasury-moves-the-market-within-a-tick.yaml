# What does a sale cost if it moves the market and takes only one tick?
# Each 250k USD lowers the price by 1 % for good. Tokens worth 5M fetch 25M * ln(1 + 5 / 25) = 4.558M, before slippage.
# shortage: dao.saleCost 440000 480000
version: 1
campaign: treasury-moves-the-market-within-a-tick
paths: 8
scenario:
  horizon: 4d
  tick: 1d
  stressTick: 1d
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr, impactDepth: 250k USD}
    pool: {kind: constant-product-venue, market: eth}
    venue: {kind: aggregator-venue, market: token, depthAt2Percent: 500k USD, fee: 0 bps}
    dao: {kind: treasury, router: pool, ownRouter: venue, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
      saleShare: 10 %, saleTime: 1d}
objectives:
  answer: minimise dao.saleCost.mean
