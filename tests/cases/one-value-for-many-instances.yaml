# Expected: two cells. One axis sets a parameter of several instances.
version: 1
campaign: many
seed: 1
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    chain: {kind: proof-of-stake-chain, market: eth}
    pool-a: {kind: constant-product-venue, chain: chain, market: eth}
    pool-b: {kind: constant-product-venue, chain: chain, market: eth}
sweep:
  pool-*.refillTime: [1m, 5m]
