# Control. All requests wait.
# status: Fail
# mean: w.queue 10000000 14000000
version: 1
campaign: peg-paused-bridge
paths: 64
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    l1: {kind: proof-of-stake-chain}
    b: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, availability: 100 %, immutable: true, chain: l1, tvl: 100M USD, inflow: 0 USD/s, outflow: 0 USD/s}
    w: {kind: peg-market, supply: 100M token, pegVolatility: 0 %/yr, redemptionCapacity: 2 /d, bridge: b}
  stress:
    - {at: 2h, shock: price-jump, market: w, size: -8 %, recovery: 6h}
    - {at: 1h, shock: pause, target: b, for: 36h}
limits:
  - w.queue.p95 < 5M token
