# A position that is liquidated when its margin is exhausted has already lost more than that margin. The limit on the
# providers' loss does not show it.
# status: Open
version: 1
campaign: pool-without-a-maintenance-margin
paths: 64
scenario:
  horizon: 6h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
    feed: {kind: push-feed, market: eth, heartbeat: 1m, deviation: 0.05 %}
    perps: {kind: pool-perpetuals, oracle: feed, pool: 100M USD, openInterestCap: 80M USD, volume: 200M USD/d, leverage: 200, maintenanceMargin: 0 %}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %, fall: 30m}
limits:
  - perps.providerLoss.p95 < 12 %
