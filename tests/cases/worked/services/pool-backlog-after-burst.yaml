# How long do requests wait in and after a burst?
# A server handles 100 requests a second. The load rises from 50 to 150 for a minute, which leaves 3,000 requests and a
# wait of 30 s. The backlog then clears at 50 a second, in 60 s. Of the 36,000 requests of the run, 12,000 have waits
# that are spread evenly from 0 to 30 s. The mean is 5 s, and the slowest 360 wait over 29.1 s. The median is the 75th
# percentile of the other 24,000, which is ln(4) / 50 = 0.028 s.
# With a timeout of 5 s, 10,000 answers are late, so 72 % are in time. Timeouts end 50 s after the burst.
# shortage: rpc.waiting 2800 3200
# shortage: rpc.drainTime 54 66
# shortage: rpc.criticalDelay 4.5 5.5
# shortage: rpc.criticalP99 26 33
# shortage: rpc.criticalP99Max 27 34
# shortage: rpc.p50 0.021 0.035
# shortage: rpc-hasty.availability 0.69 0.75
# shortage: rpc-hasty.recoveryTime 44 60
version: 1
campaign: pool-backlog-after-burst
paths: 8
scenario:
  horizon: 10m
  tick: 2s
  stressTick: 2s
  instances:
    rpc*: {kind: service-pool, policy: random, priority: fifo, regions: 1, localRoundTrip: 0s, burstMultiple: 1,
           retries: 0, mtbf: 37000d, servers: 1, serviceRate: 100 /s, baseLoad: 50 /s, queueLimit: 10000}
    rpc: {timeout: 2m}
    rpc-hasty: {timeout: 5s}
  stress:
    - {name: burst, at: 2m, shock: traffic-burst, service: rpc, multiple: 3, ramp: 0s, for: 1m}
    - {name: same-burst, at: 2m, shock: traffic-burst, service: rpc-hasty, multiple: 3, ramp: 0s, for: 1m}
objectives:
  answer: minimise rpc.waiting.mean
