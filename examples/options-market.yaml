# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: options-market
about: >-
  An exchange of options and perpetuals on a rollup falls 25 % in 40 minutes while its sequencer stops for 20 of them.
  Does a margin by scenarios, which asks makers for half the money, survive what a margin by legs survives, how often
  must makers hedge, when every trade costs them a fee, and how large must the insurance fund be?
seed: 20251010
paths: 96
scenario:
  horizon: 7d
  tick: 2m
  instances:
    eth: {kind: heston-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum}
    # All places where ether trades, as one pool that is as deep: 50M USD move it by 1 %.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: option-surface, market: eth}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues,
               insuranceStart: 20M USD}
  stress:
    - {name: fall, at: 5d, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 0s}
    - {at: 5d, shock: volatility, market: eth, multiple: 1.8, for: 12h}
    - {name: halt, at: 5d, shock: chain-halt, chain: rollup, for: 20m}
    - {at: 5d, shock: liquidity-flight, venue: venues, fraction: 60 %, halfLife: 10m, for: 2h, recovery: 12h}
across:
  fall.size: [-30 %]
  halt.for: [40m]
sweep:
  exchange.marginModel: [isolated, cross, grid-35, derive]
  exchange.makerInterval: [2m, 10m, 1h]
  exchange.insuranceStart: [20M USD, 50M USD]
current: {exchange.marginModel: derive, exchange.makerInterval: 1h, exchange.insuranceStart: 20M USD}
objectives:
  robustness: minimise exchange.badDebt.es95
  makers: minimise exchange.makersClosed.mean
  efficiency: minimise exchange.capitalPerNotional.mean
thresholds:
  - exchange.socialisedLoss.p95 < 1M USD
  # With two thirds of its makers a market still quotes.
  - exchange.makersClosed.mean < 33 %
