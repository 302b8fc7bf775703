# Must pass.
# Ten days of 3M USD never empty a bucket that refills by as much.
version: 1
campaign: probe
paths: 64
scenario:
  horizon: 2d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 600M USD, immutable: true, commonCause: 0 /yr, bugRate: 0 /yr,
      keyCompromise: 0 /yr, availability: 100 %, transfers: long-rush-transfers.csv,
      limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 3M USD/d}
limits: [bridge.delayMax.p90 < 7h]
