# Traffic grows beyond the capacity of a pool of servers.
# Weaker: rpc.servers=4
version: 1
campaign: services
paths: 16
scenario:
  horizon: 3m
  tick: 1s
  stressTick: 1s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 200 /s, rateLimit: 5000 /s, burstMultiple: 1,
      resolution: mean-field}
  stress:
    - {name: burst, at: 10s, shock: traffic-burst, service: rpc, multiple: 10, ramp: 1m, for: 2m}
limits:
  - rpc.availability.p50 > 90 %
