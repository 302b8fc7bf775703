# PT-USDE-13AUG2026 on 27 June 2026. Source: Pendle's curve on the pool's real state, without limit orders.
# expect: v.slippage 0.002810135 0.002866905
version: 1
campaign: pendle-usde
seed: 1
paths: 8
scenario:
  horizon: 3m
  tick: 60s
  instances:
    m: {kind: principal-token-market, maturity: 46.61d, yield: 5.3484 %/yr, yieldVolatility: 0 %/yr,
      jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
    v: {kind: principal-token-venue, market: m, liquidity: 445349 USD, fee: 0.0043807, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr, principalShare: 0.38544, scalarRoot: 50.95}
    t: {kind: treasury, router: ep, ownRouter: v, ether: 0 USD, expenses: 0 USD/yr, ownTokens: 100000 USD,
      saleShare: 100 %, saleTime: 60s}
    e: {kind: gbm-market, volatility: 0 %/yr}
    ep: {kind: constant-product-venue, market: e, turnover: 0 /yr}
objectives: {checked: minimise v.slippage.mean}
