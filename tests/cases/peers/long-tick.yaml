# M/M/1 queues at 80 % load have a mean latency of 1 / (100 - 80) s at any tick.
# expect: rpc.criticalDelay 0.0425 0.0575
version: 1
campaign: long-tick
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 60s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 640 /s, policy: random, speedSpread: 0,
      serviceVariability: 1, priority: fifo, regionSkew: 0.5, regions: 1, localRoundTrip: 0s, reportDelay: 0s,
      retries: 0, burstMultiple: 1}
objectives: {checked: minimise rpc.criticalDelay.mean}
