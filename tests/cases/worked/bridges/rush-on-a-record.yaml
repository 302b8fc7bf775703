# What queues if a record of 1.6M USD a day, with a peak of 12M, meets a rush of three times the normal demand?
# The rush adds 3.2M a day, so requests use 4.8M of a refill of 8M. The peak stays at 12M, and fits a bucket of 15M.
# ordinary: bridge-rushed.refillUsed 0.59 0.61
# ordinary: bridge-rushed.queue 0 0
version: 1
campaign: rush-on-a-record
paths: 32
scenario:
  horizon: 10d
  tick: 1h
  stressTick: 1h
  instances:
    bridge-*: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, bugRate: 0 /yr,
               keyCompromise: 0 /yr, commonCause: 0 /yr, transfers: burst.csv}
    bridge-rushed: {limit: token-bucket, bucketCapacity: 15M USD, bucketRate: 8M USD/d, transferSize: 10k USD}
  stress:
    - {at: 0s, shock: bridge-run, bridge: bridge-rushed, multiple: 3, for: 10d}
