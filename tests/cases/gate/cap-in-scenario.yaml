# Expected: Fail LimitExceeded
# A cap that the scenario states is filled, and the added loans breach the limit.
version: 1
campaign: cap-in-scenario
seed: 1
paths: 24
scenario:
  horizon: 3h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, runSpeed: 0 /yr,
      impactDepth: 390M USD}
    eth-feed: {kind: push-feed, market: eth}
    steth-feed: {kind: exchange-rate-oracle, market: steth, underlying: eth-feed}
    eth-venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 26M USD}
    steth-venue: {kind: aggregator-venue, market: steth, depthAt2Percent: 2M USD}
    lending:
      kind: cdp-lending
      positions: {file: data/sample-positions.csv, assets: data/sample-assets.csv, modes: data/sample-modes.csv}
      oracles: {ETH: eth-feed, STETH: steth-feed}
      routers: {ETH: eth-venue, STETH: steth-venue}
      policy: passive
      assets:
        wstETH: {supplyCap: 1000000}
  stress:
  - {at: 1h, name: crash, shock: price-jump, market: eth, size: -42 %, fall: 1h, recovery: 0s}
limits: [lending.badDebt.p75 < 5M USD]
