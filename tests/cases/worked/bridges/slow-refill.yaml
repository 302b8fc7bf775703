# How long does the last transfer wait if the bucket refills too slowly?
# Requests of 16M meet 10M of capacity and 4M of refill. The last 2M wait two days at 1M a day.
# shortage: bridge.delayMax 158400 187200
version: 1
campaign: slow-refill
paths: 64
scenario:
  horizon: 4d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, limit: token-bucket,
             bucketCapacity: 10M USD, bucketRate: 1M USD/d, outflow: 4M USD/d, transferSize: 1k USD}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
limits:
  - bridge.delayMax.p50 < 24h
