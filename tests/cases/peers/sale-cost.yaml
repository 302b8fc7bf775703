# curvesim pays 47,065,742 for 49M.
# expect: t.saleCost 1914915 1953601
version: 1
campaign: sale-cost
seed: 1
paths: 8
scenario:
  horizon: 5m
  tick: 60s
  instances:
    u: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    v: {kind: stableswap-venue, liquidity: 100M USD, amplification: 200, turnover: 0 /yr, arbitrage: false,
      liquiditySpeed: 0 /yr, market: u}
    t: {kind: treasury, router: ep, ownRouter: v, ether: 0 USD, expenses: 0 USD/yr, ownTokens: 49000000 USD,
      saleShare: 100 %, saleTime: 60s}
    e: {kind: gbm-market, volatility: 0 %/yr}
    ep: {kind: constant-product-venue, market: e, turnover: 0 /yr}
objectives: {checked: minimise t.saleCost.mean}
