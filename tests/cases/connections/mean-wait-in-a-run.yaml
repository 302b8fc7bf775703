# A run of 100M leaves at 10M a day, so its mean withdrawal waits 4.03 + 4.9 days. It is 97 % of the value withdrawn,
# so the mean is about 8.8 days.
# status: Fail
# mean: l2.withdrawalDelay 691200 829440
version: 1
campaign: mean-wait-in-a-run
paths: 64
scenario:
  horizon: 30d
  tick: 1h
  stressTick: 1h
  instances:
    l1: {kind: proof-of-stake-chain}
    l2: {kind: optimistic-rollup, bugRate: 0 /yr, sequencerUptime: 3650d, fraudRate: 0 /yr, griefRate: 0 /yr, immutable: true, chain: l1, window: 3d, airgap: 1d, tvl: 1B USD, exitRate: 3.65 %/yr, entryRate: 3.65 %/yr, fastExitShare: 0 %, exitCapacity: 115.74 USD/s}
    sl: {kind: service-level, parts: [l2]}
  stress:
    - {at: 1d, shock: bridge-run, bridge: l2, multiple: 4214, for: 6h}
limits:
  - l2.withdrawalDelay.mean < 7d
