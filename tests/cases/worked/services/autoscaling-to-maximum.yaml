# How many servers does autoscaling use?
# The load exceeds the largest fleet, which has 16.
# shortage: rpc.serversInUse 12 20
version: 1
campaign: autoscaling-to-maximum
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  instances:
    rpc: {kind: service-pool, burstMultiple: 1, mtbf: 3650d, autoscale: true, serviceRate: 1 /s, timeout: 60s,
        baseLoad: 50 /s, resolution: mean-field}
objectives: {checked: minimise rpc.serversInUse.mean}
