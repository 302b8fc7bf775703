# How long does settlement take when all provers are down for six hours out of 48?
# The first transaction of a batch is normally proven in 900 s, and final in 1872 s. The outage adds up to six hours.
# The fleet has twice the capacity that it needs, so the extra wait falls from six hours to nothing over twelve hours of
# transactions. That adds 6 x 12 / 2 / 48 = 0.75 hours to the means. A withdrawal is held for another three hours.
# shortage: rollup.settlementMax 22300 24700
# shortage: fleet.latency 3250 4000
# shortage: rollup.withdrawalDelay 14400 16200
# shortage: rollup.withdrawalDelayMax 32500 36000
version: 1
campaign: prover-outage
paths: 8
scenario:
  horizon: 2d
  tick: 5m
  stressTick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    rollup: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
             bugRate: 0 /yr, executionDelay: 3h}
  stress:
    - {at: 12h, shock: server-outage, service: fleet, fraction: 100 %, for: 6h}
objectives:
  answer: minimise rollup.settlementMax.mean
