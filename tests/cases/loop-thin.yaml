# As loop-calm, but sales move a thin market. The price falls from 8.6 to 2.2 and 80 % is liquidated. Expected: feedback
# adds over 2 USD of liquidations per initial dollar, and raises bad debt from zero to 5.4M USD.
version: 1
campaign: loop-thin
seed: 44
paths: 64
scenario:
  horizon: 1d
  tick: 1m
  instances:
    tok: {kind: gbm-market, spot: 10 USD, volatility: 150 %/yr, feedback: 100 %, dailyVolume: 1M USD}
    pool: {kind: constant-product-venue, market: tok, liquidity: 20M USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [pool]}
    twap: {kind: twap-oracle, venue: pool, window: 10m}
    vaults: {kind: cdp-lending, oracle: twap, router: router, debt: 30M USD, liquidationThreshold: 80 %,
             policy: passive, positionSize: 1000 USD, liquidationsPerBlock: 10000}
  stress:
    - {at: 6h, shock: price-jump, market: tok, size: -15 %, fall: 10m, recovery: 30d}
sweep:
  vaults.debt: [300k USD, 30M USD]
objectives:
  liquidated: minimise vaults.liquidatedShare.mean
  price: maximise twap.price.mean
  robustness: minimise vaults.badDebt.mean
