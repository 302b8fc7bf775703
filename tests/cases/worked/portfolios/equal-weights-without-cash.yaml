# What does a fully invested fund lose if it cannot sell the token that would pay for its rebalancing?
# Ether halves before day 7 and again after it. The other venue is closed, so the fund has no dollars with which to buy
# ether. It keeps 1.25M + 5M of its 10M USD, and pays no fees.
# shortage: fund.lost 0.374 0.376
# shortage: fund.drawdown 0.374 0.376
# shortage: fund.tradingCost 0 1
version: 1
campaign: equal-weights-without-cash
paths: 8
scenario:
  horizon: 12d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    closed: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    fund: {kind: risk-parity-portfolio, venues: [dex, closed], value: 10M USD, weights: equal-weight,
           targetVolatility: none, interval: 7d}
  stress:
    - {at: 1d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {name: again, at: 10d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {at: 2d, shock: pause, target: closed, for: 30d}
objectives:
  answer: minimise fund.lost.mean
