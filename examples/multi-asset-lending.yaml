# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: multi-asset-lending
description: >-
  How far should a lender cut the liquidation threshold of wstETH before a crash in which stETH loses its peg? A cut
  liquidates the riskiest wstETH/WETH loops at once, while liquidity is still good. Without it, they are liquidated in
  the crash, when their bonus of 1 % no longer pays for the price impact. The book is SYNTHETIC: 1,000 generated
  accounts, shaped like real ones. Volatilities, depths and the crash are assumed.
seed: 202206
paths: 384
scenario:
  horizon: 36h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
    btc: {kind: merton-jump-market, spot: 40000 USD, volatility: 60 %/yr}
    link: {kind: merton-jump-market, spot: 12 USD, volatility: 100 %/yr}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, pegVolatility: 20 %/yr, runSpeed: 0 /yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    eth-pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 2000M USD, fee: 5 bps}
    steth-pool: {kind: constant-product-venue, chain: ethereum, market: steth, liquidity: 400M USD, fee: 5 bps}
    btc-pool: {kind: constant-product-venue, chain: ethereum, market: btc, liquidity: 700M USD, fee: 5 bps}
    link-pool: {kind: constant-product-venue, chain: ethereum, market: link, liquidity: 40M USD, fee: 30 bps}
    eth-feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    steth-feed: {kind: push-feed, chain: ethereum, market: steth, heartbeat: 1h, deviation: 0.5 %}
    btc-feed: {kind: push-feed, chain: ethereum, market: btc, heartbeat: 1h, deviation: 0.5 %}
    link-feed: {kind: push-feed, chain: ethereum, market: link, heartbeat: 1h, deviation: 1 %}
    lending:
      kind: cdp-lending
      chain: ethereum
      positions: {file: data/synthetic-positions.csv, assets: data/synthetic-assets.csv, rows: 128}
      oracles: {ETH: eth-feed, STETH: steth-feed, BTC: btc-feed, ALT: link-feed}
      routers: {ETH: eth-pool, STETH: steth-pool, BTC: btc-pool, ALT: link-pool}
      policy: passive
  correlations:
    - {between: [eth, btc], correlation: 0.8}
    - {between: [eth, link], correlation: 0.7}
    - {between: [btc, link], correlation: 0.65}
  stress:
    - {at: 12h, name: eth-crash, shock: price-jump, market: eth, size: -25 %, fall: 12h}
    - {at: 12h, name: btc-crash, shock: price-jump, market: btc, size: -20 %, fall: 12h}
    - {at: 12h, name: link-crash, shock: price-jump, market: link, size: -30 %, fall: 12h}
    - {at: 18h, name: depeg, shock: price-jump, market: steth, size: -12 %, fall: 2h}
    - {at: 12h, shock: liquidity-flight, venue: steth-pool, fraction: 80 %, halfLife: 2h}
sweep:
  lending.assets.wstETH.thresholdCut: [0 %, 2 %, 4 %, 6 %, 8 %]
uncertainties:
  steth-pool.liquidity: [200M USD]
objectives:
  robustness: minimise lending.badDebt.es99
  efficiency: maximise lending.capitalEfficiency.mean
  disruption: minimise lending.liquidatableAtStart.mean
limits:
  - lending.badDebt.p99 < 1M USD
