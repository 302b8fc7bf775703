# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: hedge-bands
description: >-
  How should a vault delta-hedge short options on 5M USD of ether: at fixed intervals or with a no-trade band, how
  often, and on which chain? Trades on Ethereum cost more gas, while the rollup's pool is thinner and charges a higher
  fee.
seed: 19970101
paths: 2048
scenario:
  horizon: 28d
  tick: 1h
  instances:
    eth: {kind: heston-market, spot: 2900 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    mainnet: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 1B USD, fee: 5 bps,
              liquiditySpeed: 0 /yr}
    layer2: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 100M USD, fee: 30 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 1h}
    vault: {kind: option-vault, chain: ethereum, oracle: feed, surface: surface, capital: 3.3M USD, leverage: 1.5,
            tenor: 28d, rollTime: 0s}
    hedger: {kind: delta-hedger, book: vault, router: mainnet, chain: hedger.router.chain}
  stress:
    - {at: 14d, shock: price-jump, market: eth, size: -20 %, fall: 2h}
    - {name: full, at: 14d, shock: chain-halt, chain: ethereum, for: 1h}
    - {name: stop, at: 14d, shock: chain-halt, chain: rollup, for: 3h}
    - {at: 14d, shock: liquidity-flight, venue: mainnet, fraction: 60 %, halfLife: 10m, for: 6h, recovery: 1d}
    - {name: exit, at: 14d, shock: liquidity-flight, venue: layer2, fraction: 60 %, halfLife: 10m, for: 6h, recovery: 1d}
uncertainties:
  price-jump.size: [-25 %]
  full.for: [2h]
sweep:
  hedger.router: [mainnet, layer2]
  hedger.rule: [interval, band, optimal]
  hedger.interval: [1h, 4h, 1d]
current: {hedger.router: mainnet, hedger.rule: interval, hedger.interval: 1d}
labels:
  hedger.router: Hedging venue
  hedger.rule: Hedging rule
  hedger.interval: Hedging interval
objectives:
  loss: minimise vault.lost.mean
limits:
  # The vault's mandate (assumed).
  - vault.lost.es95 < 30 %
  - vault.isRuined.prob < 2 %
