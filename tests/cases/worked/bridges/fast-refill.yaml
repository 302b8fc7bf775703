# How long does the last transfer of a rush wait if the bucket refills quickly?
# 72M USD meet 50M of capacity and 18M of refill. The last 4M wait 7 minutes, plus about 16 for finality.
# shortage: bridge.delayMax 1080 1920
version: 1
campaign: fast-refill
paths: 64
scenario:
  horizon: 3h
  tick: 5m
  stressTick: 5m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, limit: token-bucket,
             bucketCapacity: 50M USD, bucketRate: 10k USD/s, outflow: 100 USD/s}
  stress:
    - {at: 1h, shock: bridge-run, bridge: bridge, multiple: 400, for: 30m}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
limits:
  - bridge.delayMax.p50 < 1h
  - bridge.annualLoss < 5.3M USD
