# Two of eight servers are overloaded, so a quarter of the requests fail in the long run.
version: 1
campaign: unequal-servers-long
seed: 1
paths: 8
scenario:
  horizon: 1h
  tick: 60s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 560 /s,
      policy: round-robin, speedSpread: 0.5, serviceVariability: 1, priority: fifo, localRoundTrip: 0s,
      retries: 0, burstMultiple: 1}
objectives: {checked: minimise rpc.availability.mean}
