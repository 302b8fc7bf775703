# The lender's own cap is a tenth of the chain's 85 liquidations a block. It loses about a tenth of the 7.5M that ten
# such lenders lose together, and nothing without the cap.
# status: Fail
# mean: lend.badDebt 500000 900000
version: 1
campaign: own-cap-on-liquidations
paths: 16
scenario:
  horizon: 30m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    chain: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    pool: {kind: aggregator-venue, market: eth, depthAt2Percent: 30000M USD}
    feed: {kind: push-feed, market: eth}
    lend: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, liquidationsPerBlock: 8.5, keeperCapital: 10B USD}
  stress:
    - {at: 1m, shock: price-jump, market: eth, size: -25 %, fall: 20m}
limits:
  - lend.badDebt.p50 < 400k USD
