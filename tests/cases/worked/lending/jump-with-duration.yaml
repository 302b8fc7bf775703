# What does a lender lose if ETH takes 40 minutes to fall from 2,000 to 950 USD?
# Keepers liquidate the loan of 900k from 1,800 USD on, when its collateral is worth twice as much. Nothing is lost.
# ordinary: lender.badDebt 0 1
version: 1
campaign: jump-with-duration
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeBias: 0, nodeNoise: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    lender: {kind: cdp-lending, oracle: feed, router: pool, rateSlope: 0 %/yr,
      positions: {file: one-large-loan.csv, assets: assets-with-low-threshold.csv}}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -52.5 %, fall: 40m}
objectives:
  answer: minimise lender.badDebt.mean
