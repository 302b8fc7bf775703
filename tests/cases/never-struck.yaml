# The attack would start twelve days after the horizon. Expected: an error on the attack's line.
version: 1
campaign: rollup-lending
seed: 7
paths: 256
scenario:
  horizon: 2d
  tick: 2m
  instances:
    eth:      {kind: merton-jump-market, spot: 3000 USD, volatility: 80 %/yr}
    l1:       {kind: proof-of-stake-chain, market: eth}
    arb:      {kind: optimistic-rollup, chain: l1, window: 7d, airgap: 3.5d}
    bridge:   {kind: multisig-bridge, chain: l1, rollup: arb, signers: 9, threshold: 6, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    pool:     {kind: constant-product-venue, chain: l1, market: eth, liquidity: 20M USD, fee: 30 bps}
    router:   {kind: optimal-router, venues: [pool]}
    twap:     {kind: twap-oracle, venue: pool, window: 30m}
    market:   {kind: cdp-lending, chain: l1, oracle: twap, router: router, debt: 50M USD, liquidationThreshold: 80 %, borrowersAdapt: true,
      policy: top-up}
  stress:
    - {at: 12h, crisis: black-thursday-2020, eth: eth, chain: l1, venues: pool}
    - {at: 14d, attack: twap-manipulation, target: twap, lending: market, chain: l1, budget: 30M USD}
sweep:
  twap.window: [5m, 30m, 2h]
  market.liquidationThreshold: [70 %, 80 %, 85 %]
objectives:
  safety: minimise market.badDebt.es99
  speed: minimise twap.lag.p95
  efficiency: maximise market.capitalEfficiency.mean
limits:
  - market.badDebt.p95 < 5M USD
  - twap-manipulation.success.prob < 2 %
