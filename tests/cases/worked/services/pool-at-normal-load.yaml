# How fast and how dear is a pool with spare capacity?
# Random routing gives each server 6 requests a second, and it can serve 10. The latency of such a queue is exponential
# with a rate of 4 a second, so its 99th percentile is ln(100) / 4 = 1.15 s. Clients who wait only 0.5 s get 1 - exp(-2)
# = 86.5 % of their answers. Four servers at 6 USD an hour cost 2 USD in five minutes.
# ordinary: rpc.criticalP99 1.03 1.27
# ordinary: rpc-hasty.availability 0.84 0.89
# ordinary: rpc.serverCost 1.99 2.01
version: 1
campaign: pool-at-normal-load
paths: 8
scenario:
  horizon: 5m
  tick: 1s
  instances:
    rpc*: {kind: service-pool, policy: random, priority: fifo, regions: 1, localRoundTrip: 0s, burstMultiple: 1,
           retries: 0, mtbf: 37000d, servers: 4, serviceRate: 10 /s, baseLoad: 24 /s, serverPrice: 6 USD/h}
    rpc: {timeout: 30s}
    rpc-hasty: {timeout: 0.5s}
objectives:
  answer: minimise rpc.criticalP99.mean
