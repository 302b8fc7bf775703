# A million cells with almost no work, to measure the overhead of the cluster itself.
version: 1
campaign: million
seed: 1
paths: 8
scenario:
  horizon: 1m
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    pool: {kind: constant-product-venue, market: eth}
sweep:
  pool.fee: {from: 1 bps, to: 100 bps, steps: 1000}
  pool.liquidity: {from: 1M USD, to: 100M USD, steps: 1000}
objectives:
  price: maximise eth.price.mean
