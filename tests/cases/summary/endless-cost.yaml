version: 1
campaign: endless-cost
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, signers: 5, threshold: 2, outflow: 1M USD/d,
             transferSize: 1k USD, limit: token-bucket, bucketCapacity: 12M USD, bucketRate: 24M USD/d,
             pauseTime: none}
  stress: [{name: keys, at: 1h, shock: key-compromise, target: bridge},
           {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}]
  cases: {busy: [rush], theft: [keys]}
limits: [bridge.stolen.p75 in theft < 15M USD, bridge.delayMax.p75 in busy < 8h]
sweep: {bridge.bucketCapacity: [10M USD, 12M USD]}
costs: {q: 1 % * bridge.queue in theft, l: 5 % * bridge.stolen in theft}
