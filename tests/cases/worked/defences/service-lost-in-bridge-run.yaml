# How much service does a run on a bridge cost?
# A fluid queue is served at 200 USD/s, and the service level is the tolerated 6 hours over the wait. About 2.5 of the 3
# days from the start of the run are lost.
# shortage: service.lost 163531 272551
version: 1
campaign: service-lost-in-bridge-run
seed: 1
paths: 8
scenario:
  horizon: 4d
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
        availability: 100 %, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    service:
      kind: service-level
      parts: [bridge]
      toleratedDelay: 6h
  stress:
  - {at: 1d, shock: bridge-run, bridge: bridge, multiple: 20, for: 1d}
objectives: {checked: minimise service.lost.mean}
