# Expected: Fail LimitExceeded
# Ten days of 3M USD leave 13M in the queue, which takes 11 days at 1.2M a day. No two days alone empty the bucket.
version: 1
campaign: probe
paths: 64
scenario:
  horizon: 2d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 600M USD, immutable: true, commonCause: 0 /yr, bugRate: 0 /yr,
      keyCompromise: 0 /yr, availability: 100 %, transfers: controls/long-rush-transfers.csv,
      limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 1.2M USD/d}
limits: [bridge.delayMax.p90 < 7h]
