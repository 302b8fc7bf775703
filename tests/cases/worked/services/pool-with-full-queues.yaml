# What do clients see when 60 requests a second meet a capacity of 40?
# Two thirds are answered. Each queue of 20 has two free places on average, so the four hold 72 requests, and at most
# 80. An admitted request is 18th in line on average and takes 1.8 s, with a standard deviation of 0.49 s. The median is
# 1.8 s and the 99th percentile 3.0 s. A success needs half a rejected attempt, which adds only a backoff of about 0.1
# s. In 1.85 s the price moves by 93 % * sqrt(2 / pi * 1.85 s / 1 yr) = 0.018 % on average. A third of the service is
# lost for 300 s, which equals a full outage of 100 s.
# shortage: rpc.availability 0.64 0.70
# shortage: rpc.criticalDelay 1.65 1.95
# shortage: rpc.p50 1.6 2.0
# shortage: rpc.p99 2.6 3.4
# shortage: rpc.criticalP99 2.6 3.4
# shortage: rpc.delay 1.65 2.2
# shortage: rpc.waiting 70 80
# shortage: rpc.staleLoss 0.00015 0.00021
# shortage: service.lost 88 110
version: 1
campaign: pool-with-full-queues
paths: 8
scenario:
  horizon: 5m
  tick: 2s
  instances:
    eth: {kind: gbm-market, volatility: 93 %/yr}
    rpc: {kind: service-pool, policy: random, priority: fifo, regions: 1, localRoundTrip: 0s, burstMultiple: 1,
          retries: 0, mtbf: 37000d, market: eth, volatilityElasticity: 0, servers: 4, serviceRate: 10 /s,
          baseLoad: 60 /s, queueLimit: 20, timeout: 30s}
    service: {kind: service-level, parts: [rpc]}
objectives:
  answer: minimise rpc.availability.mean
