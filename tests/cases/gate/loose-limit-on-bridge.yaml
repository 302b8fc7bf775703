# Expected: Open RouteNotLimited
# The limit on the bridge accepts any theft, but that on the portfolio does not, and no theft is staged.
version: 1
campaign: loose-limit-on-bridge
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
  - fund.lost.p95 < 5 %
  - bridge.stolen.p95 < 400M USD
