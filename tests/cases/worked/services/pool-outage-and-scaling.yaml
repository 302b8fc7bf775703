# What do an outage and a lack of servers cost?
# All servers of one pool are down for 2 of 10 minutes, so 80 % of its attempts succeed. The other 20 % of requests
# cannot complete until the outage ends, 60 s later on average, so the mean delay is 12 s. Its four servers are still
# paid for, at 0.1 USD a minute each.
# Another pool is overloaded with 2 servers and may have 3. It asks for the third within a minute and gets it two
# minutes later. It pays for 20 + 7.5 server minutes.
# shortage: rpc-down.availability 0.78 0.81
# shortage: rpc-down.delay 9.5 15
# shortage: rpc-down.serverCost 3.98 4.02
# shortage: rpc-small.serverCost 2.68 2.82
version: 1
campaign: pool-outage-and-scaling
paths: 8
scenario:
  horizon: 10m
  tick: 2s
  stressTick: 2s
  instances:
    rpc-*: {kind: service-pool, policy: random, priority: fifo, regions: 1, localRoundTrip: 0s, burstMultiple: 1,
            retries: 0, mtbf: 37000d, serviceRate: 100 /s, serverPrice: 6 USD/h}
    rpc-down: {servers: 4, baseLoad: 100 /s, healthInterval: 1s, healthThreshold: 1}
    rpc-small: {servers: 2, baseLoad: 400 /s, autoscale: true, maxServers: 3, scaleOutDelay: 2m,
                resolution: mean-field}
  stress:
    - {at: 2m, shock: server-outage, service: rpc-down, fraction: 100 %, for: 2m}
objectives:
  answer: minimise rpc-down.availability.mean
