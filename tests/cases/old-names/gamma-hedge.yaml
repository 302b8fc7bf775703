version: 1
campaign: gamma-hedge
about: The example of the same name, with the names of the previous release.
seed: 20200312
paths: 1024
scenario:
  horizon: 91d
  tick: 4h
  instances:
    eth: {kind: bates-market, spot: 2900 USD, jumpIntensity: 4 /yr, jumpMean: -0.13, jumpVolatility: 0.06}
    rollup: {kind: proof-of-stake-chain, market: eth}
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: option-surface, market: eth, interval: 4h, premium: 30 %}
    vault: {kind: option-vault, chain: rollup, oracle: feed, surface: surface, tenor: 14d, rollTime: 0s, capital: 4M USD}
    makers: {kind: option-desk, market: eth, surface: surface, tenor: 14d}
    hedger: {kind: option-hedger, book: vault, desk: makers, chain: rollup, router: venues, interval: 8h,
             optionInterval: 7d}
  stress:
    - {at: 45d, shock: chain-halt, chain: rollup, for: 6h}
    - {at: 45d, shock: liquidity-flight, venue: venues, fraction: 60 %, halfLife: 10m, for: 6h, recovery: 1d}
sweep:
  hedger.cover: [0 %, 25 %, 50 %]
  vault.leverage: [0.8, 1, 1.2, 1.4, 2]
across:
  eth.jumpMean: [-0.2]
  makers.spread: [0.5 %]
  surface.premium: [10 %]
current: {hedger.cover: 0 %, vault.leverage: 2}
objectives:
  loss: minimise vault.lost.mean
thresholds:
  - vault.lost.es95 < 25 %
