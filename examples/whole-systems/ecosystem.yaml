# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: ecosystem
description: >-
  What do two lenders and an exchange lose in three crises and in a theft from a bridge, while they share their venues?
  The books and all sizes are synthetic.
seed: 20251010
paths: 128
scenario:
  horizon: 49h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    rseth: {kind: peg-market, underlying: eth, spot: 2100 USD, par: 2100 USD, runSpeed: 0 /yr, assetClass: pegged,
            bridge: bridge, bridgedShare: 100 %, pegReversion: 20k /yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    base: {kind: proof-of-stake-chain, market: eth}
    feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    base-feed: {kind: push-feed, chain: base, market: eth, heartbeat: 1h, deviation: 0.5 %}
    rate: {kind: exchange-rate-oracle, market: rseth, underlying: feed}
    mark: {kind: push-feed, market: eth, heartbeat: 3s, latency: 1s}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 600M USD, refillTime: 10m}
    cex: {kind: aggregator-venue, market: eth, depthAt2Percent: 20M USD}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, cex]}
    rseth-pool: {kind: constant-product-venue, chain: ethereum, market: rseth, liquidity: 60M USD, refillTime: 10m}
    pooled:
      kind: cdp-lending
      rules: aave-3.6
      initialBadDebt: 0 USD
      positions: {file: data/ecosystem-pooled.csv, assets: data/ecosystem-pooled-assets.csv}
      chain: ethereum
      oracles: {ETH: feed, rsETH: rate}
      routers: {ETH: router, rsETH: rseth-pool}
      attackAsset: rsETH
    isolated:
      kind: cdp-lending
      rules: morpho-blue
      initialBadDebt: 0 USD
      positions: {file: data/ecosystem-isolated.csv, assets: data/ecosystem-isolated-assets.csv}
      chain: base
      oracles: {ETH: base-feed}
      routers: {ETH: cex}
    perps:
      kind: perpetual-margin
      initialInsuranceFund: 2M USD
      positions: {file: data/ecosystem-perps.csv, assets: data/ecosystem-perps-markets.csv}
      oracles: {ETH: mark}
      routers: {ETH: cex}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, tvl: 100M USD, immutable: true, detectionTime: 30m,
             responseTime: 10m, limit: token-bucket, bucketCapacity: 20M USD, bucketRate: 10M USD/d}
  stress:
    - {at: 1h, name: breach, shock: key-compromise, target: bridge}
    - {at: 1h, name: sale, attack: stolen-funds-sale, target: bridge, market: rseth, venue: rseth-pool, pace: 1M USD/s,
       lenders: [pooled]}
    - {at: 1m, crisis: black-thursday-2020, eth: eth, chain: [ethereum, base], venues: [pool, cex, rseth-pool]}
    - {at: 1m, crisis: may-2021, eth: eth, chain: [ethereum, base]}
    - {at: 1m, crisis: october-2025, eth: eth, chain: [ethereum, base], venues: [pool, cex, rseth-pool]}
  cases:
    theft: [breach, sale]
    black-thursday-2020: [black-thursday-2020]
    may-2021: [may-2021]
    october-2025: [october-2025]
limits:
  - pooled.badDebt.p95 < 250k USD
  - pooled.failureLoss.rsETH <= 15M USD
  - isolated.badDebt.p95 < 120k USD
  - perps.badDebt.p95 < 2M USD
  - bridge.stolen.p95 < 26M USD
  - bridge.annualLoss < 3M USD
