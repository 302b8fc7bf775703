# Expected: Open RouteNotLimited
# Three of five keys take all 300M. The collateral is then worthless, and the lender loses its 100M, against a limit
# of 100k. The staged shock takes two keys and steals nothing. No limit accepts the annual loss.
version: 1
campaign: too-few-keys-shield-lender
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 5, threshold: 3, largestOrganisation: 2}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, liquidationThreshold: 80 %, cohorts: 8, minInitialHealthFactor: 1.2}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge, organisations: 1}
limits:
  - lender.badDebt.p95 < 100k USD
  - bridge.stolen.p95 < 400M USD
