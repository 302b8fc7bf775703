# A market, a pool and an oracle: small enough for tests, with two swept parameters and twelve cells.
version: 1
campaign: small
seed: 7
paths: 64
scenario:
  horizon: 4h
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 93 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 30 bps}
    twap: {kind: twap-oracle, venue: pool, window: 30m}
sweep:
  twap.window: [1m, 5m, 30m]
  pool.fee: {from: 5 bps, to: 60 bps, steps: 4}
objectives:
  scalability: minimise twap.lag.p95
  efficiency: maximise pool.volume.mean
