# What does one large rebalancing cost in a thin pool?
# Ether rises by 44 %. The fund then has 7.2M USD of it and 5M dollars, and sells 1.1M. The pool has grown from 10M to
# 12M a side, and pays 12M * 1.1 / 13.1 = 1.0076M. The cost is 92.4k.
# shortage: fund.tradingCost 88000 97000
# shortage: fund.trades 1 1
version: 1
campaign: rebalancing-in-thin-pool
paths: 8
scenario:
  horizon: 45m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    fund: {kind: balanced-portfolio, oracle: eth, router: pool, value: 10M USD, weight: 50 %, rule: interval,
           interval: 30m}
  stress:
    - {at: 1m, shock: price-jump, market: eth, size: +44 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise fund.tradingCost.mean
