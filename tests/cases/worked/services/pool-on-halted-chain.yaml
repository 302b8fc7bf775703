# What do the clients of lightly loaded keepers see if the chain halts for 10 of 30 minutes?
# Requests of the first nine minutes of the halt miss a timeout of one minute, so 70 % are answered in time. The slowest
# 1 % arrive in the first 18 s of the halt, and wait at least 582 s.
# shortage: keepers-exact.availability 0.66 0.73
# shortage: keepers-fluid.availability 0.66 0.73
# shortage: keepers-exact.p99 540 650
# shortage: keepers-fluid.criticalP99 540 650
version: 1
campaign: pool-on-halted-chain
paths: 8
scenario:
  horizon: 30m
  tick: 12s
  stressTick: 12s
  instances:
    chain: {kind: proof-of-stake-chain}
    keepers-*: {kind: service-pool, policy: random, priority: fifo, regions: 1, localRoundTrip: 0s, burstMultiple: 1,
                retries: 0, mtbf: 37000d, chain: chain, servers: 2, serviceRate: 5 /s, baseLoad: 0.5 /s,
                queueLimit: 1000, timeout: 1m}
    keepers-exact: {}
    keepers-fluid: {resolution: mean-field}
  stress:
    - {at: 5m, shock: chain-halt, chain: chain, for: 10m}
objectives:
  answer: minimise keepers-exact.availability.mean
