# How much waits after a day of 1,000 USD/s?
# 86.4M USD meet a bucket of 5M and a refill of 17.3M, which leaves 64.1M.
# shortage: bridge.queue 62840000 65400000
version: 1
campaign: queue-after-a-rush
paths: 8
scenario:
  horizon: 3d
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
  stress:
    - {at: 1d, shock: bridge-run, bridge: bridge, multiple: 20, for: 1d}
objectives:
  bridge-queue: minimise bridge.queue.mean
