# A router used as a venue reports fills too late: the portfolio would trade for free and the outer router sell thrice.
version: 1
campaign: b27-router-as-venue
seed: 20200312
paths: 256
scenario:
  horizon: 10d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    pool: {kind: constant-product-venue, market: eth}
    router: {kind: optimal-router, market: eth, venues: [pool]}
    outer: {kind: optimal-router, market: eth, venues: [router]}
    fund: {kind: risk-parity-portfolio, venues: [router]}
objectives:
  efficiency: minimise fund.tradingCost.mean
