# Base, May 2026: add a validity proof, and shorten withdrawals from seven days to one. The limits are assumed.
# A false claim then also needs a forged proof.
version: 1
campaign: one-day-withdrawals
paths: 256
scenario:
  horizon: 12d
  tick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    provers: {kind: prover-fleet, chain: ethereum, provers: 1500, proofs: groth, secondProof: stark}
    council: {kind: security-council, signers: 12, threshold: 9, missProbability: 10 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 7400M USD, council: council, watchers: 3}
  stress:
    - {name: false-claim, at: 1d, attack: challenge-censorship, target: rollup, claim: 7400M USD, budget: 500M USD,
       defenderBudget: 100M USD}
current: {rollup.prover: none, rollup.window: 3.5d, rollup.airgap: 3.5d}
presets:
  proposal: {rollup.prover: provers, rollup.window: 1d, rollup.airgap: 0s}
limits:
  - rollup.annualLoss < 222M USD
  - rollup.fraudAccepted.prob < 2 %
  - rollup.withdrawalDelay.mean < 8d
