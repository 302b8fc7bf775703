version: 1
campaign: bridge-stays-closed
description: >-
  The bridge never reopens, so the token keeps most of its backing.
paths: 64
scenario:
  horizon: 6h
  tick: 10m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
    bridge: {kind: multisig-bridge, market: eth, tvl: 60M USD, outflow: 1M USD/d, inflow: 1M USD/d, immutable: true,
             limit: token-bucket, bucketCapacity: 15M USD, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
    token: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD, supply: 30k token,
            pegReversion: 10k /yr, runSpeed: 0 /d}
    pool: {kind: constant-product-venue, market: token, liquidity: 14M USD, refillTime: 5m}
    feed: {kind: push-feed, market: eth}
    lender: {kind: cdp-lending, oracle: feed, router: pool, borrowed: eth, debt: 3M USD, supplyCap: 9M USD, cohorts: 8,
             initialUtilisation: 15 %, liquidationThreshold: 93 %, liquidationBonus: 2 %, ratioDecay: 2, ratioHigh: 3}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
    - {name: theft, at: 1h, attack: stolen-funds-sale, target: bridge, market: token, venue: pool, pace: 100k USD/s,
       sellImpact: 2 %, fixed: [at, sellImpact, maxLoanDiscount]}
limits:
  - lender.badDebt.p90 < 3M USD
  - bridge.stolen.p95 < 21M USD
  - bridge.annualLoss < 1.1M USD
