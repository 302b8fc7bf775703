# Expected: Open RouteNotLimited
# One of three keys empties the bridge behind nine tenths of a treasury.
version: 1
campaign: floor-on-treasury
seed: 1
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 3, threshold: 1}
    tok: {kind: peg-market, bridge: bridge}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 0.5 %}
    own: {kind: gbm-market, spot: 50 USD}
    ownpool: {kind: constant-product-venue, market: own}
    fund: {kind: treasury, router: pool, ownRouter: ownpool, dollars: 1M USD, ether: 9M USD, expenses: 1M USD/yr}
limits:
  - fund.netAssetValue.p5 > 9.5M USD
