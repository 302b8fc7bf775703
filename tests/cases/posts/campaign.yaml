# The tests of the memo add the current and the proposed terms.
version: 1
campaign: post
description: The accounts, the depths, the crash and the limit are assumed.
seed: 1
paths: 8
extraPaths: 0
scenario:
  horizon: 1h
  tick: 6m
  instances:
    eth: {kind: gbm-market, spot: 2309 USD, volatility: 60 %/yr}
    link: {kind: gbm-market, spot: 15 USD, volatility: 90 %/yr}
    rseth: {kind: peg-market, underlying: eth, spot: 2472 USD, par: 2472 USD, runSpeed: 0 /yr}
    eth-feed: {kind: push-feed, market: eth}
    link-feed: {kind: push-feed, market: link}
    rate: {kind: exchange-rate-oracle, market: rseth, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    eth-venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 28M USD}
    link-venue: {kind: aggregator-venue, market: link, depthAt2Percent: 2M USD}
    rseth-venue: {kind: aggregator-venue, market: rseth, depthAt2Percent: 12M USD, depthScale: 0.5}
    lending:
      kind: cdp-lending
      oracles: {RSETH: rate, ETH: eth-feed, LINK: link-feed}
      routers: {RSETH: rseth-venue, ETH: eth-venue, LINK: link-venue}
      policy: passive
      positions: {file: positions.csv, assets: assets.csv, modes: modes.csv}
  stress:
    - {at: 6m, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 30m, recovery: 0s}
    - {at: 6m, name: link-crash, shock: price-jump, market: link, size: -40 %, fall: 30m, recovery: 0s}
    - {at: 6m, name: depeg, shock: price-jump, market: rseth, size: -10 %, fall: 30m, recovery: 0s}
uncertainties:
  eth-venue.depthScale: [0.5]
limits:
  - lending.badDebt.p50 < 60M USD
