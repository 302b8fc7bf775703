# Expected: adopt, because it stops new debt; state separately that the existing loans breach the limit.
# Total debt and depth follow WETH on Aave Mantle, July 2026. The three accounts are assumed.
version: 1
campaign: ltv-zero
seed: 1
paths: 96
extraPaths: 0
scenario:
  horizon: 24h
  tick: 6m
  instances:
    eth: {kind: merton-jump-market, spot: 1900 USD, volatility: 80 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 3k USD}
    lending: {kind: cdp-lending, oracle: feed, router: venue, policy: passive, liquidationBonus: 5.5 %,
              positions: {file: ltv-positions.csv, assets: ltv-assets.csv}}
  stress:
    - {at: 6h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 12h, recovery: 0s}
current: {lending.assets.WETH.ltv: 80.5 %}
presets:
  proposal: {lending.assets.WETH.ltv: 0 %}
uncertainties:
  venue.depthScale: [0.5]
objectives:
  loss: minimise lending.badDebt.es95
  ltv: {maximise: lending.capitalEfficiency.mean, worth: 3k USD per point}
limits:
  - lending.badDebt.p95 < 110k USD
