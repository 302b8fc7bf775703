# yaml-language-server: $schema=../examples/scenariogrid.schema.json
# A benchmark with a milder depeg than examples/lending/cap-increase.yaml, and a single limit on VaR 99.
# Run it with --data examples/lending.
version: 1
campaign: cap-increase
description: >-
  The supply cap of wstETH is nearly full. Can the lender raise it, and how far? The book is synthetic, and the
  liquidity, the crash and the limits are assumed.
seed: 1
paths: 384
scenario:
  horizon: 24h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, runSpeed: 0 /yr,
            impactDepth: 390M USD}  # 170k tokens, as on Curve in 2022
    ethereum: {kind: proof-of-stake-chain, market: eth}
    eth-feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    steth-feed: {kind: exchange-rate-oracle, market: steth, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    eth-venue: {kind: aggregator-venue, chain: ethereum, market: eth, depthAt2Percent: 26M USD}
    steth-venue: {kind: aggregator-venue, chain: ethereum, market: steth, depthAt2Percent: 5M USD}
    lending:
      kind: cdp-lending
      chain: ethereum
      positions:
        file: ../examples/lending/data/sample-positions.csv
        assets: ../examples/lending/data/sample-assets.csv
        modes: ../examples/lending/data/sample-modes.csv
      oracles: {ETH: eth-feed, STETH: steth-feed}
      routers: {ETH: eth-venue, STETH: steth-venue}
      policy: passive
  stress:
    - {at: 6h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 12h, recovery: 0s}
    - {at: 6h, shock: liquidity-flight, venue: steth-venue, fraction: 50 %, halfLife: 2h}
    - {at: 12h, name: depeg, shock: price-jump, market: steth, size: -3 %, fall: 2h, recovery: 0s}

# In each configuration, the accounts that pledge wstETH grow until its cap is full.
current: {lending.assets.wstETH.supplyCap: 50000}
presets:
  proposal: {lending.assets.wstETH.supplyCap: 65000}
sweep:
  lending.assets.wstETH.supplyCap: [50000, 65000, 100000, 200000, 400000]
uncertainties:
  steth-venue.depthScale: [0.5]
objectives:
  room: maximise lending.supplyRoom.wstETH
  loss: {report: lending.badDebt.es99}
limits:
  - lending.badDebt.p99 < 2M USD
