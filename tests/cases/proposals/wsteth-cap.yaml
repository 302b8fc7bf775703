# Needs the two files of aave-v3-wsteth-2023-06 beside it. This is the current configuration of wsteth-cap.json.
version: 1
campaign: my-lender
seed: 1
paths: 96
extraPaths: 0
scenario:
  horizon: 24h
  tick: 6m
  instances:
    chain: {kind: proof-of-stake-chain, market: eth}

    steth: {kind: peg-market, underlying: eth, spot: 1941.42 USD, par: 1941.42 USD, runSpeed: 0 /yr}
    steth-feed: {kind: exchange-rate-oracle, market: steth, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    steth-venue: {kind: aggregator-venue, chain: chain, market: steth, depthAt2Percent: 4.8M USD}
    eth: {kind: merton-jump-market, spot: 1719.9 USD, volatility: 80 %/yr}
    eth-feed: {kind: push-feed, chain: chain, market: eth, heartbeat: 1h, deviation: 0.5 %}
    eth-venue: {kind: aggregator-venue, chain: chain, market: eth, depthAt2Percent: 28M USD}
    lending:
      kind: cdp-lending
      rules: aave-3.6
      chain: chain
      oracles: {STETH: steth-feed, ETH: eth-feed}
      routers: {STETH: steth-venue, ETH: eth-venue}  # where liquidators sell the collateral
      policy: passive
      positions:
        file: positions.csv
        assets: assets.csv
        rows: 48
  stress:
    - {at: 12h, name: steth-depeg, shock: price-jump, market: steth, size: -7 %, fall: 2h, recovery: 0s}
    - {at: 6h, name: steth-flight, shock: liquidity-flight, venue: steth-venue, fraction: 50 %, halfLife: 2h}
    - {at: 6h, name: eth-crash, shock: price-jump, market: eth, size: -30 %, fall: 12h, recovery: 0s}
    - {at: 6h, name: eth-flight, shock: liquidity-flight, venue: eth-venue, fraction: 50 %, halfLife: 2h}
uncertainties:
  steth-venue.depthScale: [0.5]
objectives:
  loss: minimise lending.badDebt.es95
  liq: {report: lending.liquidated.mean}
limits:
  - lending.badDebt.p95 < 3.1M USD
