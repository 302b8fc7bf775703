# No redemption passes a window of 7 days within 2 days. The queue is the same as at a paused bridge, about 12M tokens.
# status: Fail
# mean: w.queue 10000000 14000000
version: 1
campaign: peg-behind-a-window
paths: 64
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    l1: {kind: proof-of-stake-chain}
    b: {kind: optimistic-rollup, chain: l1, bugRate: 0 /yr, sequencerUptime: 3650d, fraudRate: 0 /yr, griefRate: 0 /yr, immutable: true, tvl: 100M USD, window: 7d, fastExitShare: 0 %}
    w: {kind: peg-market, supply: 100M token, pegVolatility: 0 %/yr, redemptionCapacity: 2 /d, bridge: b}
  stress:
    - {at: 2h, shock: price-jump, market: w, size: -8 %, recovery: 6h}
limits:
  - w.queue.p95 < 5M token
