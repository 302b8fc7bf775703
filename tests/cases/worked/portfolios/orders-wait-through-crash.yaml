# Does a crash count as a cost of trading if the order is waiting in a router?
# No. Ether doubles, and after an hour the fund sells 2.5M USD. The router passes 25k a block, so half is sold when the
# price halves ten minutes later. The fee of 0.3 % on 1.25M + 0.625M is 5,625.
# A treasury sells 1M over two hours into a deep pool without a fee, and pays next to nothing.
# shortage: fund.tradingCost 5350 5900
# ordinary: dao.saleCost 0 20
version: 1
campaign: orders-wait-through-crash
paths: 8
scenario:
  horizon: 110m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100B USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, venues: [dex], capacityPerBlock: 25k USD}
    fund: {kind: balanced-portfolio, oracle: eth, router: router, value: 10M USD, rule: interval, interval: 1h}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 0 USD, expenses: 0 USD/d, saleShare: 100 %,
          ownTokens: 1M USD, saleTime: 2h}
  stress:
    - {at: 5m, shock: price-jump, market: eth, size: +100 %, fall: 0s, recovery: 0s}
    - {name: crash, at: 70m, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise fund.tradingCost.mean
