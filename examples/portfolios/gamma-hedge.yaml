# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: gamma-hedge
description: >-
  Should a vault that sells options limit its jump risk by selling fewer, or by buying options from a market maker?
  Delta hedging does not protect against jumps, and buying options costs part of the premium. The campaign finds the
  most profitable mix whose expected shortfall (ES 95) stays below 25 %.
seed: 20200312
paths: 1024
scenario:
  horizon: 91d
  tick: 4h
  instances:
    # Ether jumps down by about an eighth four times a year, at any point in the vault's option cycle.
    eth: {kind: bates-market, spot: 2900 USD, jumpIntensity: 4 /yr, jumpMean: -0.13, jumpVolatility: 0.06}
    rollup: {kind: proof-of-stake-chain, market: eth}
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 4h, premium: 30 %}
    vault: {kind: option-vault, chain: rollup, oracle: feed, surface: surface, tenor: 14d, rollTime: 0s, capital: 4M USD}
    makers: {kind: option-market-maker, market: eth, surface: surface, tenor: 14d}
    hedger: {kind: option-hedger, book: vault, desk: makers, chain: rollup, router: venues, interval: 8h,
             optionInterval: 7d}
  stress:
    - {at: 45d, shock: chain-halt, chain: rollup, for: 6h}
    - {at: 45d, shock: liquidity-flight, venue: venues, fraction: 60 %, halfLife: 10m, for: 6h, recovery: 1d}
sweep:
  hedger.hedgeRatio: [0 %, 25 %, 50 %]
  vault.leverage: [0.8, 1, 1.2, 1.4, 2]
uncertainties:
  eth.jumpMean: [-0.2]
  makers.spread: [0.5 %]
  surface.premium: [10 %]
current: {hedger.hedgeRatio: 0 %, vault.leverage: 2}
labels:
  hedger.hedgeRatio: Share hedged with options
  vault.leverage: Options sold per unit of capital
objectives:
  loss: minimise vault.lost.mean
limits:
  - vault.lost.es95 < 25 %
