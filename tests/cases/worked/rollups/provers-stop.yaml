# How long does settlement take if all provers stop for ten hours?
# It takes those ten hours and the usual half hour.
# shortage: rollup.settlementMax 36000 40000
version: 1
campaign: provers-stop
paths: 8
scenario:
  horizon: 3d
  tick: 5m
  stressTick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    fleet: {kind: prover-fleet, chain: ethereum, breakRate: 0 /yr}
    rollup: {kind: validity-rollup, chain: ethereum, prover: fleet, immutable: true}
  stress:
    - {at: 1d, shock: server-outage, service: fleet, fraction: 100 %, for: 10h}
objectives:
  answer: minimise rollup.settlementMax.mean
