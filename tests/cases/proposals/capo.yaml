# Expected: adopt the proposal. The oracle settings and cap are real; borrowers and depth are assumed.
version: 1
campaign: capo
seed: 1
paths: 96
extraPaths: 0
scenario:
  horizon: 3h
  tick: 1m
  instances:
    susde: {kind: peg-market, spot: 1.23 USD, par: 1.23 USD, runSpeed: 0 /yr}
    rate: {kind: exchange-rate-oracle, market: susde, exchangeRate: 1.23, snapshotRate: 1.150486, snapshotAge: 467d, maxRateGrowth: 50 %/yr}
    venue: {kind: aggregator-venue, market: susde, depthAt2Percent: 20M USD}
    lending: {kind: cdp-lending, oracle: rate, router: venue, policy: passive, debt: 218M USD, liquidationThreshold: 92 %, borrowGap: 2 %,
              liquidationBonus: 4 %, ratioHigh: 1.3, cohorts: 8, initialUtilisation: 30 %, supplyCap: 276.75M USD}
  stress:
    - {at: 10m, name: inflate, shock: exchange-rate-jump, oracle: rate, size: 65 %}
    - {at: 11m, name: attack, attack: stale-price-borrow, lending: lending, venue: venue, budget: 10M USD}
current: {rate.snapshotRate: 1.150486, rate.snapshotAge: 467d, rate.maxRateGrowth: 50 %/yr}
presets:
  proposal: {rate.snapshotRate: 1.227132, rate.snapshotAge: 24d, rate.maxRateGrowth: 11.17 %/yr}
uncertainties:
  venue.depthScale: [2]
objectives:
  loss: minimise lending.badDebt.mean
  rate: {report: rate.cappedRate.mean}
  collateral: {report: lending.collateralValue.mean}
limits:
  - lending.badDebt.p95 < 1M USD
