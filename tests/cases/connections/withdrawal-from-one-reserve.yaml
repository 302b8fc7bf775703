# A fifth of 5,500M USDC is asked for, and the reserve has 470M. The other 630M wait, although WETH is not lent at all.
# status: Fail
# mean: lender.withdrawalQueue 620000000 640000000
version: 1
campaign: withdrawal-from-one-reserve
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
  stress:
    - {at: 30m, shock: liquidity-flight, venue: lender, asset: USDC, fraction: 20 %, halfLife: 10m}
limits:
  - lender.withdrawalQueue.p95 < 1M USD
