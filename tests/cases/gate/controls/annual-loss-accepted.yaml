# Must pass.
# The signers and bugs cost about 19M a year, and a limit accepts that.
version: 1
campaign: control-annual-loss-accepted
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
  - bridge.annualLoss < 40M USD
  - lender.badDebt.p95 < 100k USD
  - bridge.stolen.p95 < 400M USD
