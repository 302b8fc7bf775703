# The proposal breaches its limit only when the assumed inputs vary. Under the same inputs, today loses more.
version: 1
campaign: deusd
paths: 80
scenario:
  horizon: 24h
  tick: 5m
  instances:
    deusd: {kind: peg-market, supply: 160M token}
    venue: {kind: aggregator-venue, market: deusd, depthAt2Percent: 2M USD}
    feed: {kind: push-feed, market: deusd, heartbeat: 24h, deviation: 0.5 %}
    lending: {kind: compound-lending, oracle: feed, router: venue, debt: 6.5M USD, borrowFactor: 88 %, liquidationThreshold: 90 %, storeFront: 60 %, cohorts: 16, ratioHigh: 1.3, initialInsuranceFund: 10M USD, targetReserves: 20M USD}
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: deusd, size: -15 %, fall: 6h}
    - {at: 1h, shock: liquidity-flight, venue: venue, fraction: 80 %, halfLife: 2h}
current: {lending.liquidationFactor: 96 %, lending.supplyCap: 8M USD}
presets:
  proposal: {lending.liquidationFactor: 92 %, lending.supplyCap: 0 USD}
limits:
  - lending.badDebt.p95 < 65k USD
