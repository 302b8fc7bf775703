# After a fall of 85 %, 40M USD of ETH cannot pay expenses of 12M. The file states no recovery.
version: 1
campaign: treasury
paths: 80
scenario:
  horizon: 365d
  tick: 1d
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 50 %/yr}
    token: {kind: merton-jump-market, spot: 1 USD, volatility: 110 %/yr, dailyVolume: 20M USD, feedback: 0.5}
    eth-venue: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
      arbitrageTiming: next-tick}
    token-venue: {kind: constant-product-venue, market: token, liquidity: 100M USD, liquiditySpeed: 0 /yr,
      arbitrageTiming: next-tick}
    dao: {kind: treasury, router: eth-venue, ownRouter: token-venue, dollars: 0 USD, ether: 40M USD, ownTokens: 0 USD,
      expenses: 12M USD/yr}
  correlations:
  - between: [eth, token]
    correlation: 0.7
  stress:
  - {name: eth-crash, at: 30d, shock: price-jump, market: eth, size: -85 %, fall: 7d}
  - {name: token-crash, at: 90d, shock: price-jump, market: token, size: -60 %, fall: 30d}
current: {dao.saleShare: 0 %, dao.runway: 0s}
objectives:
  cost: minimise dao.saleCost.mean
  reserves: {report: dao.liquidReserves.p50}
limits: [dao.isInsolvent.prob < 5 %]
