# What does a rebalancing cost if its first slices lower the price for the later ones?
# Ether doubles, and the fund sells 2.5M USD in a hundred slices. Every 250k takes 1 % off the price for good, so it
# receives 25M * ln 1.1 = 2.383M. The cost is 117k.
# shortage: fund.tradingCost 110000 124000
version: 1
campaign: rebalancing-moves-market
paths: 8
scenario:
  horizon: 110m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr, impactDepth: 250k USD}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 0 bps}
    router: {kind: optimal-router, venues: [dex], capacityPerBlock: 25k USD}
    fund: {kind: balanced-portfolio, oracle: eth, router: router, value: 10M USD, rule: interval, interval: 1h}
  stress:
    - {at: 5m, shock: price-jump, market: eth, size: +100 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise fund.tradingCost.mean
