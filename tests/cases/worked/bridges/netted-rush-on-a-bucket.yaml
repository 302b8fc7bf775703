# How much waits after two days in which 12M USD want to leave, if the 6M that arrive refill the bucket too?
# The bucket holds 1M, refills by 2M, and gains 6M from the arrivals. 3M wait. At 4M a day, the last of them waits 18 hours.
# shortage: bridge.queue 2800000 3200000
# shortage: bridge.delayMax 59400 70200
version: 1
campaign: netted-rush-on-a-bucket
paths: 16
scenario:
  horizon: 2d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: token-bucket, bucketCapacity: 1M USD, bucketRate: 1M USD/d, nettedShare: 100 %,
             outflow: 6M USD/d, inflow: 3M USD/d}
limits:
  - bridge.queue.p50 < 1M USD
  - bridge.delayMax.p50 < 24h
