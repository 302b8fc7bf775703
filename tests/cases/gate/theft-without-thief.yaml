# Expected: Open TheftWithoutThief
# 75M unbacked tokens leave each token 300 / 375 = 0.80. Before the price falls, the thief pledges 49.7M of them at an
# LTV of 90.5 % for the lender's 45M of cash. The lender loses 45M - 0.80 * 49.7M = 5.2M, against a limit of 1M. No
# limit accepts the annual loss.
version: 1
campaign: theft-without-thief
paths: 128
scenario:
  horizon: 12h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 75M USD, bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 3h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 5M USD, initialUtilisation: 10 %, liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 8, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
limits:
  - lender.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
