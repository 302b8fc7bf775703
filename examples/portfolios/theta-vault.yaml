# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: theta-vault
description: >-
  When should a vault that sells puts and calls on ether roll them, how many should it sell, and how much gamma can it
  carry without losing a quarter of its capital in three bad months? Time decay is fastest in the last days before
  expiry, but that is also when a jump costs most.
seed: 20220113
paths: 512
scenario:
  horizon: 91d
  tick: 2h
  instances:
    # Ether jumps down by about an eighth four times a year, at any point in the vault's option cycle.
    eth: {kind: bates-market, spot: 2900 USD, jumpIntensity: 4 /yr, jumpMean: -0.13, jumpVolatility: 0.06}
    rollup: {kind: proof-of-stake-chain, market: eth}
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 2h, premium: 30 %}
    vault: {kind: option-vault, chain: rollup, oracle: feed, surface: surface, tenor: 14d}
    hedger: {kind: delta-hedger, book: vault, chain: rollup, router: venues, interval: 8h}
sweep:
  vault.rollTime: [0s, 2d, 7d]
  vault.leverage: [0.7, 1, 1.4, 2]
  vault.gammaLimit: [5, 1000]
uncertainties:
  eth.jumpMean: [-0.2]
current: {vault.rollTime: 0s, vault.leverage: 2, vault.gammaLimit: 1000}
objectives:
  loss: minimise vault.lost.mean
  tail: {report: vault.lost.es95}
limits:
  - vault.lost.p95 < 25 %
labels:
  vault.rollTime: Roll before expiry
