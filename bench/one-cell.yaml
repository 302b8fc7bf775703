# One configuration with many paths, to measure how well a single cell uses several workers.
version: 1
campaign: one-cell
seed: 20200312
paths: 16384 # This takes several minutes per round. Use --paths for a shorter run.
scenario:
  horizon: 25h
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 16M USD, fee: 30 bps}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 120M USD, initialUtilisation: 60 %,
             cohorts: 32, liquidationsPerBlock: 28, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 1h, shock: volatility, market: eth, multiple: 2, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
objectives:
  loss: minimise vaults.badDebt.es99
limits:
  - vaults.badDebt.p99 < 60M USD
