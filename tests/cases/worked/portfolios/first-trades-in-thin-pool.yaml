# What does it cost a fund to sell half of its 10M USD of ether in a pool of 20M a side?
# The pool pays 20M * 5 / 25 = 4M for 5M. The cost is 1M, or 20 % of the trade.
# shortage: fund.tradingCost 990000 1010000
# shortage: fund.initialTradingCost 990000 1010000
# shortage: fund.tradeCost.eth 990000 1010000
# shortage: fund.tradeCostShare.eth 0.198 0.202
version: 1
campaign: first-trades-in-thin-pool
paths: 8
scenario:
  horizon: 5h
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 40M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    fund: {kind: risk-parity-portfolio, venues: [pool], holdings: half-to-cash.csv}
objectives:
  answer: minimise fund.tradingCost.mean
  total: {report: fund.initialTradingCost}
  trade: {report: fund.tradeCost.eth}
  share: {report: fund.tradeCostShare.eth}
