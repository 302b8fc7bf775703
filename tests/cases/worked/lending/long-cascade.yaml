# How long do liquidations last if 600 loans are unsafe, and a block has room for one?
# Each is closed in full, and what its owner keeps does not help the others. Keepers are in time for 1 - 1 / e of the
# blocks, so they need 949 blocks of 12 s. The tick is longer than the gap that ends a cascade.
# shortage: aave.cascadeDuration 10251 12529
# shortage: aave.liquidated 5940000 6060000
version: 1
campaign: long-cascade
paths: 8
scenario:
  horizon: 4h
  tick: 15m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, liquidationThreshold: 80 %, oracle: eth-feed, router: eth-pool, policy: passive,
      debt: 6M USD, positionSize: 10k USD, cohorts: 4, ratioHigh: 1.28, liquidationsPerBlock: 1}
  stress:
    - {at: 30m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.cascadeDuration.mean
