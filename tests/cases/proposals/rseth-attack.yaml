# Expected: Fail. A real attacker enters e-mode (LTV 93 %), and borrowed 122M USD.
# Caps, totals and terms are real (April 2026). The three accounts, depths and limits are assumed.
version: 1
campaign: rseth-attack
seed: 1
paths: 96
extraPaths: 0
scenario:
  horizon: 3h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2309 USD, volatility: 60 %/yr}
    rseth: {kind: peg-market, underlying: eth, spot: 2472 USD, par: 2472 USD, runSpeed: 0 /yr}
    eth-feed: {kind: push-feed, market: eth}
    rate: {kind: exchange-rate-oracle, market: rseth, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    eth-venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 28M USD}
    rseth-venue: {kind: aggregator-venue, market: rseth, depthAt2Percent: 12M USD}
    lending:
      kind: cdp-lending
      oracles: {RSETH: rate, ETH: eth-feed}
      routers: {RSETH: rseth-venue, ETH: eth-venue}
      policy: passive
      attackAsset: rsETH
      assets: {rsETH: {supplyCap: 1186.56M USD}}
      positions: {file: rseth-positions.csv, assets: rseth-assets.csv}
  stress:
    - {at: 10m, name: unbacked, shock: price-jump, market: rseth, size: -18 %, fall: 1m, recovery: 0s}
    - {at: 15m, name: attack, attack: stale-price-borrow, lending: lending, venue: rseth-venue, budget: 290M USD, speed: 1M USD/s, fixed: [at, buyImpact, for, margin]}
current: {lending.assets.rsETH.supplyCap: 1186.56M USD}
presets:
  proposal: {lending.assets.rsETH.supplyCap: 1310.16M USD}
uncertainties:
  unbacked.size: [-50 %]
objectives:
  loss: minimise lending.badDebt.mean
  borrowed: {report: attack.borrowed.mean}
limits:
  - attack.victimLoss.p95 < 5M USD
