# A duration without a unit, with a misspelt one and with a currency.
version: 1
campaign: b18-unit
seed: 20200312
paths: 256
scenario:
  horizon: 3d
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 93 %/yr}
    ethereum: {kind: proof-of-stake-chain, slot: 12s}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [pool]}
    twap: {kind: twap-oracle, venue: pool, window: 30m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, liquidationThreshold: 83 %}
    bridge: {kind: multisig-bridge, chain: ethereum, signers: 7, threshold: 5}
    rollup: {kind: optimistic-rollup, chain: ethereum, window: 7}
    rollup2: {kind: optimistic-rollup, chain: ethereum, window: 7 dys}
    rollup3: {kind: optimistic-rollup, chain: ethereum, window: 7 USD}
sweep:
  twap.window: [5m, 30m, 2h]
objectives:
  robustness: minimise vaults.badDebt.es99
