# Control: without a withdrawal, utilisation stays at 80 %.
# mean: lender.utilisation 0.795 0.805
version: 1
campaign: withdrawal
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
