# How long does a halt of ten hours delay a transfer?
# The bucket covers the whole queue, so the first request waits ten hours, plus about 16 minutes for finality.
# shortage: bridge.delayMax 36000 39600
version: 1
campaign: halt-with-a-fast-refill
paths: 64
scenario:
  horizon: 1d
  tick: 30m
  stressTick: 30m
  instances:
    chain: {kind: proof-of-stake-chain}
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, chain: chain,
             limit: token-bucket, bucketCapacity: 50M USD, bucketRate: 10k USD/s, transferSize: 1k USD}
  stress:
    - {at: 2h, shock: chain-halt, chain: chain, for: 10h}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
limits:
  - bridge.delayMax.p50 < 5h
