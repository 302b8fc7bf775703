# Expected: Open HorizonTooShort
# Retries keep the pool overloaded long after the burst.
version: 1
campaign: services
paths: 32
scenario:
  horizon: 3m
  tick: 1s
  stressTick: 1s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 600 /s, rateLimit: 5000 /s, burstMultiple: 1, retryBudget: 300 %, queueLimit: 1000,
      resolution: mean-field}
  stress:
    - {name: burst, at: 160s, shock: traffic-burst, service: rpc, multiple: 10, ramp: 1s, for: 10s}
limits: [rpc.availability.p50 > 10 %]
