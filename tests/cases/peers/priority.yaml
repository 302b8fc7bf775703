# A critical request waits for the one in service. Cobham: 0.01 + 0.008 / 0.96 s. SimPy: 0.0178 s.
# expect: rpc.criticalDelay 0.016497 0.020163
version: 1
campaign: priority
seed: 1
paths: 8
scenario:
  horizon: 120s
  tick: 1s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 640 /s, policy: random, speedSpread: 0,
      serviceVariability: 1, priority: critical-first, regionSkew: 0.5, regions: 1, localRoundTrip: 0s,
      reportDelay: 0s, retries: 0, burstMultiple: 1}
objectives: {checked: minimise rpc.criticalDelay.mean}
