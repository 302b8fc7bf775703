# Expected: the loss grows with the cap, or the status is open.
# Caps are those of WETH on Aave Linea, July 2026. Borrowers are synthetic.
version: 1
campaign: cap-cut
seed: 1
paths: 96
extraPaths: 0
scenario:
  horizon: 24h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 1610 USD, volatility: 80 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 13k USD}
    lending: {kind: cdp-lending, oracle: feed, router: venue, policy: passive, liquidationBonus: 6 %, debt: 96k USD,
              positionSize: 19k USD, cohorts: 5, supplyCap: 12.8M USD}
  stress:
    - {at: 6h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 12h, recovery: 0s}
current: {lending.supplyCap: 12.8M USD}
presets:
  proposal: {lending.supplyCap: 10.06M USD}
  absurd: {lending.supplyCap: 100B USD}
uncertainties:
  venue.depthScale: [0.5]
objectives:
  loss: minimise lending.badDebt.es95
limits:
  - lending.badDebt.p95 < 100k USD
