# A lending market, its pool and its oracle run on a rollup. The sequencer is down either for one second every ten
# minutes or for two thirds of the time. In the second case, liquidations are delayed.
version: 1
campaign: life-on-a-rollup
seed: 7
paths: 64
scenario:
  horizon: 1d
  tick: 2m
  instances:
    eth:      {kind: merton-jump-market, spot: 3000 USD, volatility: 80 %/yr}
    l1:       {kind: proof-of-stake-chain, market: eth}
    arb:      {kind: optimistic-rollup, chain: l1, sequencerUptime: 10m, window: 12h, airgap: 3.5d}
    bridge:   {kind: multisig-bridge, chain: l1, rollup: arb, signers: 9, threshold: 6, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    pool:     {kind: constant-product-venue, chain: arb, market: eth, liquidity: 20M USD, fee: 30 bps, refillTime: 5m}
    router:   {kind: optimal-router, venues: [pool]}
    twap:     {kind: twap-oracle, venue: pool, window: 30m}
    vaults:   {kind: cdp-lending, chain: arb, oracle: twap, router: router, debt: 50M USD, liquidationThreshold: 80 %,
      policy: top-up}
  stress:
    - {at: 6h, crisis: black-thursday-2020, eth: eth, chain: l1, venues: pool}
sweep:
  arb.sequencerRepair: [1s, 18m]
objectives:
  safety: minimise vaults.badDebt.mean
  sales: minimise vaults.liquidated.mean
