# What do two rollups pay in a day for the provers that they share, and how soon is a transaction final?
# 400 machines cost 4800 USD. Each of 144 Groth16 proofs takes about 230k gas at 20.1 gwei, or 9.25 USD. The total of
# 6130 USD is shared by load: a quarter and three quarters.
# The first transaction of a batch waits 600 s for it to close, 300 s for the proof and 972 s for inclusion and finality
# on the parent chain: 1872 s.
# ordinary: fleet.provingCost 5850 6500
# ordinary: optimistic.proofCost 1460 1625
# ordinary: validity.proofCost 4390 4875
# ordinary: validity.settlementMax 1780 2050
version: 1
campaign: shared-provers
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, chain: ethereum,
            provers: 400}
    optimistic: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
                 fraudRate: 0 /yr, griefRate: 0 /yr, prover: fleet, demandPerSecond: 500k gas}
    validity: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
               bugRate: 0 /yr, demandPerSecond: 1.5M gas}
objectives:
  answer: minimise fleet.provingCost.mean
