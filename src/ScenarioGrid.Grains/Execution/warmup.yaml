version: 1
campaign: warm-up
seed: 1
paths: 64
scenario:
  horizon: 2d
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    btc: {kind: gbm-market, spot: 40000 USD}
    chain: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 40M USD, fee: 30 bps}
    book: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 110M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: chain, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: chain, venue: pool, window: 30m}
    vaults: {kind: cdp-lending, chain: chain, oracle: twap, router: router, debt: 400M USD, policy: top-up}
    rollup: {kind: optimistic-rollup, chain: chain, tvl: 800M USD}
    bridge: {kind: multisig-bridge, chain: chain, market: btc, rollup: rollup, tvl: 200M USD}
  correlations:
    - {between: [eth, btc], correlation: 0.8}
  stress:
    - {at: 6h, shock: price-jump, market: eth, size: -30 %, fall: 30m, recovery: 12h}
    - {at: 6h, shock: gas-demand, chain: chain, multiple: 2.5, for: 12h}
objectives:
  security: minimise vaults.badDebt.mean
  efficiency: maximise pool.volume.mean
