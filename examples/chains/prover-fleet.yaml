# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: prover-fleet
description: >-
  How many provers keep a rollup's settlement time under 30 minutes at peak load, what do they cost, and what happens if
  a proof system is broken? The load triples for 12 hours. Small batches are proved sooner, but each needs a proof to be
  verified on chain. A second, independent proof system doubles the work and protects the rollup if the first is broken.
seed: 20250520
paths: 256
scenario:
  horizon: 7d
  tick: 5m
  instances:
    eth: {kind: merton-jump-market, spot: 2500 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    prover: {kind: prover-fleet, chain: ethereum}
    council: {kind: security-council, upgradeDelay: 3d, missProbability: 1 %}
    rollup: {kind: validity-rollup, tvl: 2B USD, chain: ethereum, prover: prover, council: council, executionDelay: 3h}
  stress:
    - {name: rush, at: 2d, shock: gas-demand, chain: rollup, multiple: 3, for: 12h}
    - {name: outage, at: 54h, shock: server-outage, service: prover, fraction: 20 %, for: 2h, severity: 0}
    - {name: break, at: 4d, shock: cryptanalysis, prover: prover, severity: 0}
sweep:
  prover.provers: [1600, 3300, 4700]
  prover.batchInterval: [2m, 5m]
  prover.secondProof: [none, groth, groth-bls]
current: {prover.provers: 700, prover.batchInterval: 12m, prover.secondProof: none}
objectives:
  cost: minimise prover.provingCost.mean
limits:
  - rollup.settlementMax.p95 < 30m
  - rollup.fraudAccepted.prob < 2 %
  # This is 3 % of the value locked. No proof system prevents a bug in the contracts.
  - rollup.annualLoss < 60M USD
uncertainties:
  break.severity: [1]
  outage.severity: [1]
  rush.multiple: [4]
labels:
  prover.secondProof: Second proof system
