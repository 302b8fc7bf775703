# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: resilience
description: >-
  Which bridge rate limit and insurance fund let a market recover quickly from overlapping shocks? Prices fall,
  liquidity is withdrawn, the sequencer stops, users rush to withdraw, and attackers steal the bridge's
  keys. A tight rate limit delays honest users, while a loose one lets attackers take more than the fund can
  cover.
seed: 20250221
paths: 128
scenario:
  horizon: 20d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    pool: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 60M USD}
    feed: {kind: push-feed, chain: rollup, market: eth}
    vaults: {kind: cdp-lending, chain: rollup, oracle: feed, router: pool, debt: 60M USD, cohorts: 8,
             initialInsuranceFund: 1M USD, policy: top-up}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, tvl: 200M USD, signers: 9, threshold: 5,
             council: owner, limit: token-bucket, bucketRate: 200 USD/s, detectionTime: 6h, pauseTime: 12h}
    owner: {kind: security-council, signers: 12, threshold: 9}
    fund: {kind: insurance-fund, covered: [bridge, vaults], claimRate: 0.5 /yr, meanClaim: 10M USD}
    market: {kind: service-level, parts: [rollup, pool, feed, vaults, bridge], hold: 6h, toleratedDelay: 6h}
  stress:
    - {name: crash, at: 5d, shock: price-jump, market: eth, size: -35 %, fall: 12h}
    - {name: flight, at: 126h, shock: liquidity-flight, venue: pool, fraction: 70 %, halfLife: 36h, recovery: 124d}
    - {name: halt, at: 132h, shock: chain-halt, chain: rollup, for: 8h}
    - {name: run, at: 6d, shock: bridge-run, bridge: bridge, multiple: 6, for: 2d}
    - {name: keys, at: 12d, shock: key-compromise, target: bridge}
measures:
  cost: fund.capitalCost + bridge.stolen + bridge.livenessCost + vaults.badDebt
sweep:
  bridge.bucketCapacity: [2.5M USD, 10M USD, 20M USD]
  fund.capital: [40M USD, 80M USD, 160M USD]
current: {bridge.bucketCapacity: 40M USD, fund.capital: 0 USD}
uncertainties:
  bridge.detectionTime: [12h]
  crash.size: [-50 %]
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
  recovery: {report: market.recoveryTime.p50}
limits:
  - market.lost.mean < 3d
  - fund.unpaid.p95 < 1M USD
  # No rate limit binds the bridge's owner, so its route is limited by its expected loss a year.
  - bridge.annualLoss < 3.5M USD
labels:
  bridge.bucketCapacity: Capacity of the rate limit
  fund.capital: Insurance fund
