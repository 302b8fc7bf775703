# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: options-market
description: >-
  Which margin model, hedging interval and insurance fund get an options and perpetuals exchange on a rollup through a
  crash? Ether falls by 25 % in 40 minutes, and the sequencer is down for 20 of them. Scenario-based margin requires
  half as much capital from market makers as isolated margin, but may be less safe. Every hedge trade costs a fee.
seed: 20251010
paths: 96
scenario:
  horizon: 7d
  tick: 2m
  instances:
    eth: {kind: heston-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    # One pool represents all venues that trade ether. A trade of 50M USD moves its price by 1 %.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues,
               initialInsuranceFund: 20M USD}
  stress:
    - {name: fall, at: 5d, shock: price-jump, market: eth, size: -25 %, fall: 40m}
    - {at: 5d, shock: volatility, market: eth, multiple: 1.8, for: 12h}
    - {name: halt, at: 5d, shock: chain-halt, chain: rollup, for: 20m}
    - {at: 5d, shock: liquidity-flight, venue: venues, fraction: 60 %, halfLife: 10m, for: 2h, recovery: 12h}
uncertainties:
  fall.size: [-30 %]
  halt.for: [40m]
sweep:
  exchange.marginModel: [isolated, cross, derive]
  exchange.makerInterval: [2m, 10m, 1h]
  exchange.initialInsuranceFund: [20M USD, 50M USD, 80M USD]
current: {exchange.marginModel: derive, exchange.makerInterval: 1h, exchange.initialInsuranceFund: 20M USD}
labels:
  exchange.makerInterval: Hedging interval of market makers
  exchange.initialInsuranceFund: Insurance fund
assumptions:
  venues.refillTime: [5m]
objectives:
  capital: minimise exchange.capitalPerNotional.mean
  loss: {report: exchange.badDebt.es95}
limits:
  - exchange.socialisedLoss.p95 < 1M USD
  # The market still has quotes if two thirds of its market makers remain.
  - exchange.makersClosed.mean < 33 %
