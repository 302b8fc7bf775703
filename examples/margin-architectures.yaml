# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: margin-architectures
description: >-
  Which margin model (isolated, cross or scenario-based portfolio margin) needs the least capital for the losses that it
  passes on to other users? When a crash exhausts the insurance fund, should the shortfall be shared among all
  depositors, or taken from profitable traders by auto-deleveraging?
seed: 20251011
paths: 256
scenario:
  horizon: 3d
  tick: 10m
  instances:
    eth: {kind: heston-market, spot: 3000 USD}
    rollup: {kind: proof-of-stake-chain, market: eth}
    # One pool represents all venues that trade ether. A trade of 50M USD moves its price by 1 %.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 10m}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues}
  stress:
    - {name: fall, at: 1d, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 0s}
    - {at: 1d, shock: volatility, market: eth, multiple: 1.8, for: 12h}
    - {name: halt, at: 1d, shock: chain-halt, chain: rollup, for: 20m}
    - {at: 1d, shock: liquidity-flight, venue: venues, fraction: 60 %, halfLife: 10m, for: 2h, recovery: 12h}
uncertainties:
  fall.size: [-35 %, 25 %]
measures:
  # Losses borne by users other than the defaulting trader, under either allocation rule.
  others-loss: exchange.socialisedLoss + exchange.adlLoss
sweep:
  exchange.marginModel: [isolated, cross, derive]
  exchange.initialInsuranceFund: [5M USD, 20M USD, 50M USD, 80M USD]
  exchange.shortfall: [socialised, deleveraged]
current: {exchange.marginModel: isolated, exchange.initialInsuranceFund: 5M USD, exchange.shortfall: socialised}
labels:
  exchange.initialInsuranceFund: Insurance fund
  exchange.shortfall: Allocation of a shortfall
assumptions:
  venues.refillTime: [5m]
objectives:
  capital: minimise exchange.capitalPerNotional.mean
  loss: {report: others-loss.mean}
limits:
  - others-loss.p95 < 1M USD
  - exchange.adlNotional.p95 < 40M USD
