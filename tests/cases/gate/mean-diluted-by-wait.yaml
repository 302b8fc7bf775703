# Expected: Open HorizonTooShort
# An idle feed lengthens the wait, which dilutes the outage.
version: 1
campaign: services
paths: 32
scenario:
  horizon: 20s
  tick: 1s
  stressTick: 0.2s
  instances:
    rpc: {kind: service-pool, servers: 8, serviceRate: 100 /s, baseLoad: 200 /s, rateLimit: 5000 /s, burstMultiple: 1,
      resolution: mean-field}
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: push-feed, market: eth, heartbeat: 2h}
  stress:
    - {name: burst, at: 10s, shock: traffic-burst, service: rpc, multiple: 10, ramp: 1m, for: 2m}
limits: [rpc.availability.p25 > 60 %, rpc.availability.p75 < 100 %, feed.staleTime.p50 < 3650d]
