# Expected: Rejected CONTRADICTION
# The bridge locks ten times the token's supply, which would understate the dilution.
version: 1
campaign: supply-contradicts-bridge
seed: 1
paths: 32
scenario:
  horizon: 3h
  tick: 2m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
    nodes: {kind: shared-host}
    bridge: {kind: multisig-bridge, market: eth, host: nodes, tvl: 4B USD, limit: token-bucket,
      bucketCapacity: 100M USD, bucketRate: 1000 USD/s, launchRate: 1M /yr, detectionTime: 1h}
    token: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD, supply: 200k token,
      pegReversion: 10k /yr, runSpeed: 0 /yr, impactDepth: 5M USD}
    feed: {kind: push-feed, market: eth}
    rate: {kind: exchange-rate-oracle, market: token, underlying: feed}
    pool-a: {kind: constant-product-venue, market: token, refillTime: 5m, liquidity: 40M USD}
    pool-b: {kind: constant-product-venue, market: token, refillTime: 5m, liquidity: 20M USD}
    exit: {kind: optimal-router, market: token, venues: [pool-*]}
    lend-a: {kind: cdp-lending, borrowed: eth, oracle: rate, router: exit, debt: 20M USD,
      initialUtilisation: 30 %, supplyCap: 70M USD, cohorts: 8, ratioDecay: 2, ratioHigh: 3, liquidationThreshold: 93 %,
      liquidationBonus: 2 %, policy: passive}
  stress:
  - {name: forgery, at: 1h, shock: host-takeover, host: nodes}
  - name: theft
    at: 1h
    attack: stolen-funds-sale
    target: bridge
    market: token
    venue: exit
    pace: 100k USD/s
    lenders: [lend-*]
    fixed: all
measures: {loss: lend-*.badDebt}
limits: [loss.p75 < 2M USD]
