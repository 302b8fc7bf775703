# A rule asks for 20M USDC in each of 47 steps, and the reserve has 470M. The other 470M wait.
# status: Fail
# mean: lender.withdrawalQueue 460000000 495000000
version: 1
campaign: withdrawal-from-one-reserve-by-a-rule
paths: 16
scenario:
  horizon: 4h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth}
    thin: {kind: gbm-market, spot: 10 USD, volatility: 1 %/yr, assetClass: major}
    thin-feed: {kind: push-feed, market: thin}
    thin-pool: {kind: constant-product-venue, market: thin}
    lender:
      kind: cdp-lending
      oracles: {ETH: feed, THIN: thin-feed}
      routers: {ETH: pool, THIN: thin-pool}
      positions: {file: positions.csv, assets: assets.csv}
    whale: {kind: rule, every: 5m, amount: 20M USD, drives: {lender.liquidityFlow.USDC: -amount}}
limits:
  - lender.withdrawalQueue.p95 < 1M USD
