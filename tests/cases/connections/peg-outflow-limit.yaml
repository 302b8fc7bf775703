# Holders ask to redeem about 12M tokens within a day, and the bridge releases 1M USD a day. At least 10M wait.
# status: Fail
# mean: w.queue 9000000 100000000
version: 1
campaign: peg-outflow-limit
paths: 64
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    l1: {kind: proof-of-stake-chain}
    b: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, availability: 100 %, immutable: true, chain: l1, tvl: 100M USD, inflow: 0 USD/s, outflow: 0 USD/s, limit: governor, dailyLimit: 1M USD}
    w: {kind: peg-market, supply: 100M token, pegVolatility: 0 %/yr, redemptionCapacity: 2 /d, bridge: b}
  stress:
    - {at: 2h, shock: price-jump, market: w, size: -8 %, recovery: 6h}
limits:
  - w.queue.p95 < 5M token
