# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: sharded-chain
description: >-
  Do a lending protocol's liquidations get through when a popular app congests its shard during a crash? Adding shards
  alone makes things worse for apps on the congested shard. A balancer that migrates apps within minutes solves the
  problem, but one that takes hours does not. Splitting the popular app helps to the extent that its load is divisible.
seed: 20220430
paths: 512
scenario:
  horizon: 12h
  tick: 12s  # Longer ticks overstate the bad debt.
  instances:
    eth: {kind: merton-jump-market, spot: 2800 USD, volatility: 69 %/yr}
    shards: {kind: sharded-chain, market: eth, zipfExponent: 0.5, divisible: 80 %}
    pool: {kind: constant-product-venue, chain: shards, market: eth, liquidity: 60M USD, fee: 30 bps,
           arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, chain: shards, venue: pool, window: 10m}
    vaults: {kind: cdp-lending, chain: shards, oracle: twap, router: pool, debt: 80M USD, positionSize: 10k USD,
             cohorts: 32, policy: passive, initialInsuranceFund: 1M USD}
  stress:
    - {at: 2h, shock: price-jump, market: eth, size: -30 %, fall: 3h, recovery: 24h}
    - {name: rush, at: 2h, shock: hot-app, chain: shards, multiple: 25, for: 5h}
measures:
  cost: vaults.badDebt + shards.migrationCost
sweep:
  shards.assignment: [static-hash, dynamic, split]
  shards.shards: [4, 8, 16]
  shards.migrationDelay: [6m, 30m, 2h]
current: {shards.assignment: static-hash, shards.shards: 8, shards.migrationDelay: 30m}
objectives:
  cost: minimise cost.mean
limits:
  - vaults.badDebt.p95 < 500k USD
  - vaults.lateLiquidations.mean < 20M USD  # a quarter of the debt
  - shards.delay.p95 < 30s
labels:
  shards.assignment: Assignment of apps to shards
  shards.shards: Number of shards
