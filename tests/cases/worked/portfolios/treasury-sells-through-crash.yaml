# Does a crash count as a cost of selling?
# No: the tokens would have fallen anyway. The price halves in the middle of a sale of 5M USD, so the fee of 0.3 % is
# paid on 2.5M + 1.25M, which is 11,250.
# The second treasury's venue is closed from day 2 to day 7, and its orders wait in a router. It sells 1M before the
# crash and the rest, now worth 2M, after it. That costs 9,000.
# ordinary: direct.saleCost 10700 11800
# shortage: routed.saleCost 8500 9500
version: 1
campaign: treasury-sells-through-crash
paths: 8
scenario:
  horizon: 15d
  tick: 3h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    open: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    closed: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [closed]}
    direct: {kind: treasury, router: dex, ownRouter: open, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
             saleShare: 10 %, saleTime: 10d}
    routed: {kind: treasury, router: dex, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
             saleShare: 10 %, saleTime: 10d}
  stress:
    - {at: 5d, shock: price-jump, market: token, size: -50 %, fall: 0s, recovery: 0s}
    - {at: 2d, shock: pause, target: closed, for: 5d}
objectives:
  answer: minimise direct.saleCost.mean
