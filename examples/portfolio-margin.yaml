# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: portfolio-margin
about: >-
  How wide must the grid be by which an exchange of options takes margin, so that makers get through 99 of 100 days? A
  narrow one asks them for little and closes them on a bad day, when hedges are dear; a wide one keeps their money idle.
seed: 20200312
paths: 4096
scenario:
  horizon: 1d
  tick: 10m
  instances:
    # Daily returns of ether 2020 to 2023, jumps of a tenth among them: each path is a day.
    eth: {kind: merton-jump-market, spot: 3000 USD}
    rollup: {kind: proof-of-stake-chain, market: eth}
    # All places where ether trades, as one pool that is as deep: 50M USD move it by 1 %.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: option-surface, market: eth, interval: 10m}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues, marginModel: grid-35,
               insuranceStart: 20M USD}
  stress:
    # Volatility comes in clusters: in a bad world the day is wilder than the surface knew the day before.
    - {at: 6h, shock: volatility, market: eth, multiple: 1.2, for: 12h}
    - {at: 8h, shock: chain-halt, chain: rollup, for: 20m}
    - {at: 8h, shock: liquidity-flight, venue: venues, fraction: 30 %, halfLife: 10m, for: 2h, recovery: 6h}
across:
  volatility.multiple: [2]
sweep:
  exchange.priceRange: [5 %, 8 %, 10 %, 12.5 %, 16 %, 20 %, 25 %, 35 %]
current: {exchange.priceRange: 16 %}
objectives:
  robustness: minimise exchange.makersLoss.es99
  efficiency: minimise exchange.capitalPerNotional.mean
thresholds:
  # Who has lost a third of his money in a day quotes less the next one, when he is needed most.
  - exchange.makersLoss.p99 < 33 %
  - exchange.socialisedLoss.p99 < 1M USD
