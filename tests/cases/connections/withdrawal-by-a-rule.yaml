# A rule asks for 1M in each of 48 steps, and the last arrives after the end. The lender has 25M of cash, so 22M wait.
# status: Fail
# mean: lender.withdrawalQueue 21000000 23500000
version: 1
campaign: withdrawal-by-a-rule
paths: 16
scenario:
  horizon: 4h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
    chain: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: chain, market: eth}
    feed: {kind: push-feed, market: eth}
    lender: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, cohorts: 4, debt: 100M USD, initialUtilisation: 80 %}
    whale: {kind: rule, every: 5m, amount: 1M USD, drives: {lender.liquidityFlow: -amount}}
limits:
  - lender.withdrawalQueue.p95 < 1M USD
