# How long does a transfer from a rollup wait if the parent chain halts for two days?
# The first request of the halt waits for the restart, and then for the window of a day and an hour for its batch.
# The bucket refills twice as fast as requests arrive, so later requests wait less.
# shortage: bridge.delayMax 259200 272000
version: 1
campaign: halt-under-a-rollup
paths: 8
scenario:
  horizon: 10d
  tick: 1h
  stressTick: 1h
  instances:
    chain: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: chain, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
      tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr, capitalCost: 36.5 %/yr, fraudRate: 0 /yr,
      griefRate: 0 /yr, window: 1d}
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, keyCompromise: 0 /yr,
      bugRate: 0 /yr, outflow: 4M USD/d, inflow: 4M USD/d, capitalCost: 36.5 %/yr, chain: chain, rollup: rollup,
      limit: token-bucket, bucketCapacity: 1M USD, bucketRate: 8M USD/d}
  stress:
    - {name: halt, at: 3d, shock: chain-halt, chain: chain, for: 2d}
objectives:
  answer: minimise bridge.delay.mean
