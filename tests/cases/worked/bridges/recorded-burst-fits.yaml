# How long does a recorded transfer of 12M USD wait at a bucket of 15M?
# It fits, so it waits only for finality and signatures, which take about 16 minutes.
# ordinary: bridge.delayMax 800 1200
version: 1
campaign: recorded-burst-fits
seed: 1
paths: 64
scenario:
  horizon: 20d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %,
             bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr,
             limit: token-bucket, bucketCapacity: 15M USD, bucketRate: 4M USD/d, transfers: burst.csv}
limits:
  - bridge.delayMax.p50 < 12h
objectives:
  value: {report: bridge.delayMax.p50}
