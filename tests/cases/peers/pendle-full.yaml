# PT-srUSDat-27AUG2026 on 27 June 2026. Source: Pendle's curve on the pool's real state, without limit orders.
# expect: v.unfilled 221702.8 230751.9
version: 1
campaign: pendle-full
seed: 1
paths: 8
scenario:
  horizon: 3m
  tick: 60s
  instances:
    m: {kind: principal-token-market, maturity: 60.61d, yield: 11.1962 %/yr, yieldVolatility: 0 %/yr,
      jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
    v: {kind: principal-token-venue, market: m, liquidity: 1051383 USD, fee: 0.0047771, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr, principalShare: 0.88969, scalarRoot: 66.3915}
    t: {kind: treasury, router: ep, ownRouter: v, ether: 0 USD, expenses: 0 USD/yr, ownTokens: 300000 USD,
      saleShare: 100 %, saleTime: 60s}
    e: {kind: gbm-market, volatility: 0 %/yr}
    ep: {kind: constant-product-venue, market: e, turnover: 0 /yr}
objectives: {checked: minimise v.unfilled.mean}
