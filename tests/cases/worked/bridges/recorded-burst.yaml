# How long does a recorded transfer of 12M USD wait at a bucket of 8M?
# The 4M above the capacity wait a day at 4M a day, although the mean flow is only 1.6M a day.
# shortage: bridge.delayMax 86400 88200
version: 1
campaign: recorded-burst
seed: 1
paths: 64
scenario:
  horizon: 20d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %,
             bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr,
             limit: token-bucket, bucketCapacity: 8M USD, bucketRate: 4M USD/d, transfers: burst.csv}
limits:
  - bridge.delayMax.p50 < 12h
objectives:
  value: {report: bridge.delayMax.p50}
