# Two unequal lenders that sell in two unequal pools. Tests add the other sections.
version: 1
campaign: groups
seed: 1
paths: 16
extraPaths: 0
scenario:
  horizon: 2h
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: push-feed, market: eth}
    slow: {kind: push-feed, market: eth, deviation: 20 %}
    pool-*: {kind: constant-product-venue, market: eth, liquidity: 8M USD}
    pool-a: {}
    pool-b: {liquidity: 24M USD}
    router: {kind: optimal-router, venues: [pool-*]}
    lend-*: {kind: cdp-lending, oracle: feed, router: router, policy: passive, cohorts: 4}
    lend-a: {debt: 10M USD, supplyCap: 40M USD}
    lend-b: {debt: 20M USD, supplyCap: 80M USD}
  stress:
    - {name: crash, at: 10m, shock: price-jump, market: eth, size: -35 %, fall: 40m, recovery: 24h}
    - {name: flight, at: 10m, shock: liquidity-flight, venue: pool-*, fraction: 50 %}
measures:
  loss: lend-*.badDebt
