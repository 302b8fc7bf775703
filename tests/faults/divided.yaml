version: 1
campaign: divided
description: One configuration with so many paths that a cluster divides it.
paths: 32768
scenario:
  horizon: 4h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    chain: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 200M USD}
    feed: {kind: push-feed, chain: chain, market: eth}
    vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 20M USD}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 20m}
uncertainties: {}
limits: [vaults.badDebt.p95 < 1M USD]
