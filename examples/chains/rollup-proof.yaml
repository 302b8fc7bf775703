# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: rollup-proof
description: >-
  Is a validity rollup with an upgrade key safer than an optimistic rollup with a seven-day challenge window? If the
  proof system is broken, a security council must freeze the rollup before invalid blocks pay out, and can install a
  fixed verifier after the upgrade delay. Without a delay, an attacker who steals the council's keys takes everything at
  once. A long delay postpones the fix. Withdrawal delays have a cost too.
seed: 20240131
paths: 128
scenario:
  horizon: 31d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 2300 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    prover: {kind: prover-fleet, chain: ethereum, provers: 1500}
    council: {kind: security-council, missProbability: 1 %}
    fraud-proofs: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, council: council, window: 7d, airgap: 0s}
    proofs-3h: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 3h}
    proofs-21h: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 21h}
    proofs-3d: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 3d}
    both-proofs: {kind: optimistic-rollup, chain: ethereum, prover: prover, council: council, window: 7d, airgap: 0s}
    pool: {kind: constant-product-venue, chain: vaults.chain, market: eth, liquidity: 50M USD}
    twap: {kind: twap-oracle, venue: pool}
    vaults: {kind: cdp-lending, chain: fraud-proofs, oracle: twap, router: pool, debt: 50M USD,
             initialInsuranceFund: 1M USD, policy: top-up}
measures:
  # Fees for fast exits are left out. They repay capital that lockedCost counts, and a margin that all designs share.
  cost: vaults.chain.expectedLoss + vaults.chain.lockedCost + vaults.chain.proofCost
sweep:
  vaults.chain: [fraud-proofs, proofs-3h, proofs-21h, proofs-3d, both-proofs]
  council.upgradeDelay: [0s, 2d, 14d]
current: {vaults.chain: fraud-proofs, council.upgradeDelay: 0s}
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
limits:
  # This is 3 % of the value locked. Bugs in the contracts cost every design 1 %.
  - vaults.chain.annualLoss < 60M USD
  # Accepted, and not tested here: an attacker who outspends the watchers can empty an optimistic rollup.
  - vaults.chain.pricedLoss < 2.5B USD
  - vaults.chain.withdrawalDelay.p90 < 8d
  - vaults.badDebt.p95 < 120k USD
uncertainties:
  council.reactionTime: [12h]
  council.commonCause: [0.03 /yr]
  prover.breakRate: [0.3 /yr]
labels:
  vaults.chain: Rollup design
