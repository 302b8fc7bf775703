# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: rare-insolvency
description: >-
  How much can a treasury of 100M USD in ether spend, if a falling price may exhaust it within a year with a probability
  of at most 1 in 10,000? Crude Monte Carlo would need at least 30,000 paths, so 'rareEvent' turns on importance
  splitting by the remaining reserves. The answer holds only for lognormal prices. It leaves out jumps, and the theft of
  the treasury's keys, which is far likelier.
seed: 20230706
paths: 4096
scenario:
  horizon: 360d
  tick: 5d
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
    venues: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
             arbitrageTiming: next-tick}
    dao: {kind: treasury, router: venues, ownRouter: venues, ether: 100M USD, ownTokens: 0 USD, paymentInterval: 30d}
sweep:
  dao.expenses: [15k USD/d, 25k USD/d, 40k USD/d, 60k USD/d]
current: {dao.expenses: 60k USD/d}
uncertainties:
  eth.volatility: [80 %/yr]
# The objective is only reported, so the smallest cut that passes is recommended.
objectives:
  reserves: {report: dao.liquidReserves.p50}
limits:
  - dao.isInsolvent.prob < 0.01 %
rareEvent: dao.liquidReserves falls
labels:
  dao.expenses: Expenses
