# Expected: Open RouteProfitable
# The lender still reads the oracle, although the simulated attacker does not borrow from it.
version: 1
campaign: optimistic-oracle-without-lenders
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 2h
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    deep: {kind: aggregator-venue, market: eth, depthAt2Percent: 200M USD}
    l1: {kind: proof-of-stake-chain}
    oo: {kind: optimistic-oracle, chain: l1, market: eth, window: 10m, bond: 1k USD, lenders: [], watchers: 1, watcherPresence: 50 %}
    feed: {kind: push-feed, market: eth}
    med: {kind: composite-oracle, sources: [oo, feed], market: eth, rule: median, minSources: 2}
    lender: {kind: cdp-lending, oracle: med, router: deep, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 90 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
limits:
  - lender.badDebt.p95 < 1M USD
