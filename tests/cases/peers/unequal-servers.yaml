# Round robin sends 70/s to servers that serve 50/s and 64/s. Source: SimPy, 120 s.
# expect: rpc.availability 0.74302 0.78898
version: 1
campaign: unequal-servers
seed: 1
paths: 8
scenario:
  horizon: 120s
  tick: 2s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 560 /s,
      policy: round-robin, speedSpread: 0.5, serviceVariability: 1, priority: fifo, regionSkew: 0.5, regions: 1,
      localRoundTrip: 0s, reportDelay: 0s, retries: 0, burstMultiple: 1}
objectives: {checked: minimise rpc.availability.mean}
limits: [rpc.availability.p10 > 99 %, rpc.p99.mean < 500ms]
