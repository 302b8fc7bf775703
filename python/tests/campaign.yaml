version: 1
campaign: small
paths: 64
scenario:
  horizon: 4h
  tick: 30m
  instances:
    eth: {kind: gbm-market, spot: 1000 USD}
    feed: {kind: push-feed, market: eth}
    bridge: {kind: multisig-bridge, tvl: 100M USD}
  stress:
    - {at: 1h, name: crash, shock: price-jump, market: eth, size: -30 %, fall: 1h, recovery: 24h}
uncertainties: {}
objectives: {price: {report: feed.price.mean}}
limits: [feed.price.p10 > 900 USD]
