# Must pass.
# The bridge behind the portfolio is robbed once in three years, and a limit accepts that annual loss.
version: 1
campaign: held-token-counted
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
  - bridge.annualLoss < 300M USD
