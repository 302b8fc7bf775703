# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: load-balancing
description: >-
  How should liquidation orders be routed over three pools on two chains when the deepest pool drains during a crash,
  should liquidity be moved to follow the orders, and how much debt can the pools then support? Arbitrageurs take
  5 minutes to refill a pool, and the price does not recover. Moving liquidity costs 5 bps, which counts against it.
seed: 20211204
paths: 128
scenario:
  horizon: 36h
  tick: 12s # Routing decisions depend on the quotes in each block.
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 75 %/yr, jumpIntensity: 20 /yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    sidechain: {kind: proof-of-stake-chain, market: eth, gasLimit: 60M gas}
    deep: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 60M USD, fee: 5 bps, refillTime: 5m}
    wide: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 30M USD, fee: 30 bps, refillTime: 5m}
    side: {kind: constant-product-venue, chain: sidechain, market: eth, liquidity: 20M USD, fee: 30 bps, refillTime: 5m}
    router: {kind: optimal-router, chain: ethereum, venues: [deep, wide, side], capacityPerBlock: 800k USD}
    traders: {kind: order-flow, market: eth, router: router, chain: ethereum, volume: 100M USD/d}
    mover: {kind: liquidity-rebalancer, venues: [deep, wide, side], target: demand, delay: 20m, cost: 5 bps}
    twap: {kind: twap-oracle, chain: ethereum, venue: router, window: 10m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 150M USD, positionSize: 50k USD,
             cohorts: 32, liquidationThreshold: 85 %, minInitialHealthFactor: 1.05, initialInsuranceFund: 1M USD,
             policy: top-up}
  stress:
    - {at: 6h, shock: volatility, market: eth, multiple: 2, for: 24h}
    - {at: 8h, shock: price-jump, market: eth, size: -35 %, fall: 3h}
    - {at: 8h, shock: gas-demand, chain: ethereum, multiple: 2.2, for: 12h}
    - {name: flight, at: 8h, shock: liquidity-flight, venue: deep, fraction: 85 %, halfLife: 12h}
measures:
  # It includes gas. It is low today, because traders buy the collateral that liquidations dump in one pool.
  routingCost: traders.cost + mover.movingCost
sweep:
  router.policy: [single, pro-rata, optimal, congestion-aware]
  mover.speed: [0 /yr, 24 /d]
  vaults.debt: [15M USD, 30M USD, 60M USD, 150M USD]
current: {router.policy: single, mover.speed: 0 /yr, vaults.debt: 150M USD}
labels:
  router.policy: Routing policy
  mover.speed: Speed of moving liquidity
  vaults.debt: Total debt
objectives:
  debt: maximise vaults.debt.mean
  execution: {report: routingCost.mean}
  loss: {report: vaults.badDebt.es95}
limits:
  - vaults.badDebt.p95 < 250k USD
  - router.regretLoss.mean < 50k USD
  # The peak of the debt that awaits liquidation. Even prompt keepers leave some for a block.
  - vaults.lateLiquidations.mean < 10M USD
