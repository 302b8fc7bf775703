# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: multi-asset-lending
description: >-
  How far should a lender cut the liquidation threshold of wstETH before a crash in which stETH loses its peg? A cut
  liquidates the riskiest wstETH/WETH loops at once, while liquidity is still good. Without it, they are liquidated in
  the crash, when their bonus of 1 % no longer pays for the price impact. A cut of 8 points is the least that meets the
  limit in every stress case, including half the depth with a depeg of 15 %. The book is SYNTHETIC: 1,000 generated
  accounts, shaped like real ones. Volatilities, depths and the crash are assumed.
seed: 202206
paths: 384
scenario:
  horizon: 36h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
    btc: {kind: merton-jump-market, spot: 40000 USD, volatility: 60 %/yr}
    link: {kind: merton-jump-market, spot: 12 USD, volatility: 100 %/yr, assetClass: long-tail}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, pegVolatility: 20 %/yr, runSpeed: 0 /yr,
            impactDepth: 390M USD}  # 170k tokens, as on Curve in 2022
    ethereum: {kind: proof-of-stake-chain, market: eth}

    # Consumed depth returns with a half-life, so the amount that keepers can sell per hour does not depend on the tick.
    # The depths of ETH and BTC are near those of aggregator quotes in November 2023.
    eth-depth: {kind: aggregator-venue, chain: ethereum, market: eth, depthAt2Percent: 20M USD}
    steth-depth: {kind: aggregator-venue, chain: ethereum, market: steth, depthAt2Percent: 10M USD}
    btc-depth: {kind: aggregator-venue, chain: ethereum, market: btc, depthAt2Percent: 7M USD}
    link-depth: {kind: aggregator-venue, chain: ethereum, market: link, depthAt2Percent: 0.5M USD}

    # The oracle of stETH follows its market price. With an exchange-rate-oracle, the depeg would liquidate no loop.
    eth-feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    steth-feed: {kind: push-feed, chain: ethereum, market: steth, heartbeat: 1h, deviation: 0.5 %}
    btc-feed: {kind: push-feed, chain: ethereum, market: btc, heartbeat: 1h, deviation: 0.5 %}
    link-feed: {kind: push-feed, chain: ethereum, market: link, heartbeat: 1h, deviation: 1 %}
    lending:
      kind: cdp-lending
      chain: ethereum
      positions: {file: data/synthetic-positions.csv, assets: data/synthetic-assets.csv, rows: 128}
      oracles: {ETH: eth-feed, STETH: steth-feed, BTC: btc-feed, ALT: link-feed}
      routers: {ETH: eth-depth, STETH: steth-depth, BTC: btc-depth, ALT: link-depth}
      policy: passive
  correlations:
    - {between: [eth, btc], correlation: 0.8}
    - {between: [eth, link], correlation: 0.7}
    - {between: [btc, link], correlation: 0.65}

  # Prices do not recover. A recovery would hide the losses on accounts that keepers fail to liquidate.
  stress:
    - {at: 12h, name: eth-crash, shock: price-jump, market: eth, size: -25 %, fall: 12h}
    - {at: 12h, name: btc-crash, shock: price-jump, market: btc, size: -20 %, fall: 12h}
    - {at: 12h, name: link-crash, shock: price-jump, market: link, size: -30 %, fall: 12h}
    - {at: 18h, name: depeg, shock: price-jump, market: steth, size: -12 %, fall: 2h}
    - {at: 12h, shock: liquidity-flight, venue: steth-depth, fraction: 80 %, halfLife: 2h}
sweep:
  lending.assets.wstETH.thresholdCut: [0 %, 2 %, 4 %, 6 %, 8 %, 10 %]
current: {lending.assets.wstETH.thresholdCut: 0 %}
uncertainties:
  steth-depth.depthScale: [0.5]
  depeg.size: [-15 %]
assumptions:
  steth-depth.refillHalfLife: [1h]
change:
  lending.assets.wstETH.thresholdCut: {step: 2 points}
labels:
  lending.assets.wstETH.thresholdCut: wstETH threshold cut
objectives:
  disruption: minimise lending.liquidatableAtStart.mean
  loss: {report: lending.badDebt.es99}
  ltv: {report: lending.capitalEfficiency.mean}
limits:
  - lending.badDebt.p99 < 1M USD
