# Expected: Open RouteNotLimited
# One of three keys empties the bridge behind 90 % of a portfolio, whose limit is a floor on its value.
version: 1
campaign: floor-on-held-token
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 3, threshold: 1}
    tok: {kind: peg-market, bridge: bridge}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 0.5 %}
    fund: {kind: balanced-portfolio, oracle: feed, router: pool, value: 10M USD, weight: 90 %}
limits:
  - fund.netAssetValue.p5 > 9.5M USD
