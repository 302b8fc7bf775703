# What happens in a day on which the provers can prove only half of the load?
# 100 machines cost 1200 USD, and finish 72 proofs that cost 9.25 USD each to verify. The total of 1866 USD is shared by
# load: a quarter and three quarters.
# The backlog grows by 1M gas a second, to 86G gas. A transaction at time t waits for about t, and 1200 s for its own
# batch. That is 44,400 s on average. With 972 s for finality, the mean is 45,400 s and the last takes 88,600 s.
# shortage: fleet.provingCost 1730 2050
# shortage: optimistic.proofCost 432 513
# shortage: validity.proofCost 1297 1538
# shortage: fleet.queue 83e9 89e9
# shortage: fleet.latency 42000 47000
# shortage: validity.finalityDelay 43000 48000
# shortage: validity.settlementMax 85000 92000
# shortage: validity.withdrawalDelay 43000 48000
version: 1
campaign: too-few-provers
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, chain: ethereum,
            provers: 100}
    optimistic: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
                 fraudRate: 0 /yr, griefRate: 0 /yr, prover: fleet, demandPerSecond: 500k gas}
    validity: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
               bugRate: 0 /yr, demandPerSecond: 1.5M gas}
objectives:
  answer: minimise fleet.provingCost.mean
