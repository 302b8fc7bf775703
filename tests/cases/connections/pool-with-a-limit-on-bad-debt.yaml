# Without a maintenance margin, about 40M of longs are liquidated half a tick's move of 0.33 % too late.
# status: Fail
version: 1
campaign: pool-with-a-limit-on-bad-debt
paths: 64
scenario:
  horizon: 6h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
    feed: {kind: push-feed, market: eth, heartbeat: 1m, deviation: 0.05 %}
    perps: {kind: pool-perpetuals, oracle: feed, pool: 100M USD, openInterestCap: 80M USD, volume: 200M USD/d, leverage: 20, maintenanceMargin: 0 %}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %, fall: 30m}
limits:
  - perps.providerLoss.p95 < 12 %
  - perps.badDebt.p95 < 10k USD
