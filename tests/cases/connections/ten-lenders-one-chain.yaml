# The chain has room for 85 liquidations a block in all. The same loans in one lender, or in ten with 8.5 each, lose
# 7.4M to 7.5M. Splitting a book cannot create block space.
# status: Fail
version: 1
campaign: ten-lenders-one-chain
paths: 16
scenario:
  horizon: 30m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    chain: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    pool: {kind: aggregator-venue, market: eth, depthAt2Percent: 30000M USD}
    feed: {kind: push-feed, market: eth}
    lend-1: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-2: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-3: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-4: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-5: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-6: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-7: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-8: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-9: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
    lend-10: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 22M USD, cohorts: 4, ratioHigh: 1.3, keeperCapital: 10B USD}
  stress:
    - {at: 1m, shock: price-jump, market: eth, size: -25 %, fall: 20m}
measures: {loss: lend-*.badDebt, sold: lend-*.liquidated}
objectives:
  sold: {report: sold.p50}
limits:
  - loss.p50 < 4M USD
