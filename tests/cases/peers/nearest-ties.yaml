# Three equal servers at 90 % load are M/M/1 queues with a mean latency of 0.1 s.
# expect: rpc.criticalDelay 0.08 0.12
# expect: rpc.availability 0.995 1.005
version: 1
campaign: nearest-ties
seed: 1
paths: 8
scenario:
  horizon: 600s
  tick: 1s
  instances:
    rpc: {kind: service-pool, servers: 3, serviceRate: 100 /s, baseLoad: 270 /s, policy: geo-nearest, speedSpread: 0,
      serviceVariability: 1, priority: fifo, regionSkew: 0.5, regions: 1, localRoundTrip: 0s, reportDelay: 0s,
      retries: 0, burstMultiple: 1}
objectives:
  checked: minimise rpc.criticalDelay.mean
  also: {report: rpc.availability.mean}
