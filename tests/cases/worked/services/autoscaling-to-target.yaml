# How many servers does autoscaling use?
# A load that fills 7 servers needs 12 at a target of 60 %.
# ordinary: rpc.serversInUse 9 15
version: 1
campaign: autoscaling-to-target
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  instances:
    rpc: {kind: service-pool, burstMultiple: 1, mtbf: 3650d, autoscale: true, serviceRate: 1 /s, timeout: 60s,
        baseLoad: 7 /s}
objectives: {checked: minimise rpc.serversInUse.mean}
