# A server and its standby cost 100 USD an hour each.
# status: Fail
# mean: rpc.serverCost 195 205
version: 1
campaign: standby-is-free
paths: 64
scenario:
  horizon: 1h
  tick: 10s
  stressTick: 10s
  instances:
    l1: {kind: proof-of-stake-chain}
    rpc: {kind: service-pool, resolution: mean-field, burstMultiple: 1, chain: l1, servers: 1, baseLoad: 50 /s, standby: true, serverPrice: 100 USD/h}
    sl: {kind: service-level, parts: [rpc]}
limits:
  - rpc.serverCost.p95 < 150 USD
