# Two textbook queues with known utilisation. Expected: 0.50 and 0.80 at any tick length.
version: 1
campaign: util
seed: 31
paths: 64
scenario:
  horizon: 1h
  tick: 1s
  instances:
    small: {kind: service-pool, policy: central-queue, servers: 1, serviceRate: 1 /s, baseLoad: 0.5 /s, burstMultiple: 1, timeout: 60m, retries: 0, reportDelay: 0 s, mtbf: 37000d, compromiseRate: 0 /yr, regions: 1, localRoundTrip: 0 s, priority: fifo, queueLimit: 10000, volatilityElasticity: 0}
    ten: {kind: service-pool, policy: central-queue, servers: 10, serviceRate: 1 /s, baseLoad: 8 /s, burstMultiple: 1, timeout: 60m, retries: 0, reportDelay: 0 s, mtbf: 37000d, compromiseRate: 0 /yr, regions: 1, localRoundTrip: 0 s, priority: fifo, queueLimit: 10000, volatilityElasticity: 0}
objectives:
  u: minimise small.utilisation.mean
  t: minimise ten.utilisation.mean
  s: minimise small.served.mean
  v: minimise ten.served.mean
