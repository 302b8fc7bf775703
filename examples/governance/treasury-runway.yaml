# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: treasury-runway
description: >-
  How much of its own token should a protocol's treasury sell, and how much runway should it hold in dollars? It spends
  17M USD a year and holds 39M USD of ether, 230M USD of its own token and no dollars. The token is illiquid and falls
  with ether, so late sales fetch low prices. The cost of selling covers fees, slippage and the lower prices that
  earlier sales leave for later ones. It excludes the fall in value of the tokens that are kept, and a forgone rise.
seed: 20220706
paths: 512
scenario:
  horizon: 1095d
  tick: 1d
  instances:
    eth: {kind: merton-jump-market, spot: 1200 USD}
    own: {kind: merton-jump-market, spot: 1.45 USD, volatility: 110 %/yr, feedback: 0.5, dailyVolume: 100M USD}
    venues: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
             arbitrageTiming: next-tick}
    # A trade of 5 % of the daily volume moves the token's price by 2 %.
    thin: {kind: constant-product-venue, market: own, liquidity: 500M USD, fee: 30 bps, liquiditySpeed: 0 /yr,
             arbitrageTiming: next-tick}
    dao: {kind: treasury, router: venues, ownRouter: thin, ownTokens: 230M USD, ether: 39M USD}
  correlations:
    - {between: [eth, own], correlation: 0.7}
  stress:
    - {at: 90d, shock: price-jump, market: eth, size: -40 %, fall: 30d}
    - {at: 90d, shock: price-jump, market: own, size: -60 %, fall: 30d}
uncertainties:
  eth.drift: [-0.5 /yr]
  thin.liquidity: [100M USD]
sweep:
  dao.saleShare: [0 %, 12.5 %, 25 %, 37.5 %, 50 %]
  dao.runway: [0s, 365d, 730d, 1095d]
current: {dao.saleShare: 0 %, dao.runway: 0s}
objectives:
  cost: minimise dao.saleCost.mean
  reserves: {report: dao.liquidReserves.p50}
limits:
  - dao.isInsolvent.prob < 5 %
labels:
  dao.saleShare: Share of own tokens sold
  dao.runway: Runway held in dollars
