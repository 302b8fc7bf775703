# What does it cost withdrawals when the provers manage only a quarter of the load for eight hours out of 48?
# Six hours of work pile up, and are cleared in six more. The extra wait rises to six hours and falls back, over 14
# hours of transactions. It adds 6 x 14 / 2 / 48 hours, or 3150 s, to the mean.
# A withdrawal normally waits 300 s for its batch, 330 s for the proof and 960 s for finality. The mean of 4740 s costs
# the 2M USD of requests 110 USD at 0.1 % a day. The slowest transaction settles in 21,600 + 1890 s.
# shortage: rollup.withdrawalDelay 4450 5030
# shortage: rollup.lockedCost 102 118
# shortage: rollup.settlementMax 22500 24500
version: 1
campaign: partial-prover-outage
paths: 8
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    rollup: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
             bugRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr, capitalCost: 36.5 %/yr}
  stress:
    - {at: 12h, shock: server-outage, service: fleet, fraction: 87.5 %, for: 8h}
objectives:
  answer: minimise rollup.withdrawalDelay.mean
