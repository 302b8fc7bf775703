# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: portfolio-margin
description: >-
  How wide must the price range of an options exchange's margin scenarios be for market makers to get through 99 % of
  days? A narrow range liquidates them on bad days, when hedging is expensive. A wide range ties up their capital.
seed: 20200312
paths: 4096
extraPaths: 0 # A range of 20 % lies on the limit, and no affordable number of paths decides it.
scenario:
  horizon: 1d
  tick: 10m
  instances:
    # The defaults match ether's daily returns from 2020 to 2023, including jumps of 10 %. Each path is one day.
    eth: {kind: merton-jump-market, spot: 3000 USD}
    rollup: {kind: proof-of-stake-chain, market: eth}
    # One pool represents all venues that trade ether. A trade of 50M USD moves its price by 1 %.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 10m}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues, marginModel: grid-35,
               initialInsuranceFund: 20M USD}
  stress:
    # Volatility clusters, so the day can be more volatile than the previous day's surface implied.
    - {at: 6h, shock: volatility, market: eth, multiple: 1.2, for: 12h}
    - {at: 8h, shock: chain-halt, chain: rollup, for: 20m}
    - {at: 8h, shock: liquidity-flight, venue: venues, fraction: 30 %, halfLife: 10m, for: 2h, recovery: 6h}
uncertainties:
  volatility.multiple: [2]
sweep:
  exchange.priceRange: [16 %, 20 %, 25 %, 35 %]
current: {exchange.priceRange: 16 %}
assumptions:
  venues.refillTime: [5m]
objectives:
  capital: minimise exchange.capitalPerNotional.mean
  loss: {report: exchange.makersLoss.es99}
limits:
  # A market maker that loses a third of its capital quotes less the next day, when liquidity is needed most.
  - exchange.makersLoss.p99 < 33 %
  - exchange.socialisedLoss.p99 < 1M USD
labels:
  exchange.priceRange: Price range of margin scenarios
