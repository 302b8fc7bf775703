# A lender with a book of several assets, and a supply cap far above the existing collateral.
# Weaker: lending.initialInsuranceFund=0 USD
version: 1
campaign: lenders-book
paths: 16
scenario:
  horizon: 90m
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 1M USD}
    lending: {kind: cdp-lending, positions: {file: data/positions.csv, assets: data/assets.csv}, oracles: {ETH: feed},
      routers: {ETH: dex}, policy: passive, initialInsuranceFund: 100k USD, keeperLatency: 12s,
      assets: {WETH: {supplyCap: 30000}}}
  stress:
    - {name: crash, at: 6m, shock: price-jump, market: eth, size: -45 %, fall: 30m, recovery: 0s}
limits:
  - lending.badDebt.p50 < 500k USD
