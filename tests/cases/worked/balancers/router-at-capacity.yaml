# How much waits, and for how long, if 100k USD a block arrive for ten minutes at a router that passes 50k?
# Half of the 5M USD is left after ten minutes, and takes ten more to clear. Waiting orders are filled pro rata, so the
# remainder of an order is in proportion to its time of arrival. Their mean age is then a third of ten minutes, and 800
# s at the end.
# shortage: router.backlog 2350000 2650000
# shortage: router.lateness 740 860
version: 1
campaign: router-at-capacity
seed: 1
paths: 8
scenario:
  horizon: 30m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, venues: [pool], capacityPerBlock: 50k USD}
    seller: {kind: treasury, router: router, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, ownTokens: 5M USD,
             saleShare: 100 %, saleTime: 10m}
