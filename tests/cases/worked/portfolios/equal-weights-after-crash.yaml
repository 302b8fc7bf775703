# What does a fund of two tokens lose when one rises by 20 % and then falls to half its first price?
# It goes from 10M USD to 11M and then to 7.5M. On day 7 it sells 1.25M of one token and buys 1.25M of the other. Fees
# of 0.3 % are 7,500. It has lost 25.075 %, and is 31.89 % below its peak.
# The second fund sells into a pool of 5M a side, which pays 1M for 1.25M. With the fee on the purchase the cost is
# 253k. It has lost 27.53 %, and is 34.12 % below its peak.
# ordinary: fund.tradingCost 7400 7600
# ordinary: fund.lost 0.2505 0.251
# ordinary: fund.drawdown 0.318 0.32
# shortage: thin.tradingCost 248000 258000
# shortage: thin.lost 0.274 0.277
# shortage: thin.drawdown 0.34 0.343
version: 1
campaign: equal-weights-after-crash
paths: 8
scenario:
  horizon: 10d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    deep: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    pool: {kind: constant-product-venue, market: token, liquidity: 10M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr, arbitrage: false}
    fund: {kind: risk-parity-portfolio, venues: [dex, deep], value: 10M USD, weights: equal-weight,
           targetVolatility: none, interval: 7d}
    thin: {kind: risk-parity-portfolio, venues: [dex, pool], value: 10M USD, weights: equal-weight,
           targetVolatility: none, interval: 7d}
  stress:
    - {at: 1d, shock: price-jump, market: eth, size: +20 %, fall: 0s, recovery: 0s}
    - {name: crash, at: 3d, shock: price-jump, market: eth, size: -58.3333 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise fund.tradingCost.mean
