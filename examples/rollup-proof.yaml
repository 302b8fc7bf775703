# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: rollup-proof
about: >-
  Is a validity proof with an upgrade key safer than seven days of fraud proofs? Proofs may break. Then a council has to
  freeze the rollup before false blocks pay out, and its keys bring the mended verifier after a delay. Without that
  delay whoever steals the keys takes everything at once; with a long one the break stays open. Every hour of waiting
  costs, too.
seed: 20240131
paths: 256
scenario:
  horizon: 31d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 2300 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    prover: {kind: prover-fleet, chain: ethereum, provers: 1500}
    council: {kind: security-council}
    fraud-proofs: {kind: optimistic-rollup, chain: ethereum, council: council, window: 7d, airgap: 0s}
    proofs-3h: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 3h}
    proofs-21h: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 21h}
    proofs-3d: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, executionDelay: 3d}
    both: {kind: optimistic-rollup, chain: ethereum, prover: prover, council: council, window: 7d, airgap: 0s}
    pool: {kind: constant-product-venue, chain: vaults.chain, market: eth, liquidity: 50M USD}
    twap: {kind: twap-oracle, venue: pool}
    vaults: {kind: cdp-lending, chain: fraud-proofs, oracle: twap, router: pool, debt: 50M USD}
  stress:
    - {name: key-thieves, at: 1d, attack: bridge-key-compromise, target: council, for: 29d}
measures:
  cost: vaults.chain.expectedLoss + vaults.chain.lockedCost + vaults.chain.fastExitFee
    + vaults.chain.proofCost
sweep:
  vaults.chain: [fraud-proofs, proofs-3h, proofs-21h, proofs-3d, both]
  council.upgradeDelay: [0s, 12h, 1d, 2d, 4d, 7d, 14d]
current: {vaults.chain: fraud-proofs, council.upgradeDelay: 7d}
objectives:
  robustness: minimise cost.mean
  scalability: minimise vaults.chain.withdrawalDelay.mean
thresholds:
  # A tenth of what cover for the 2 billion in the rollup costs: 0.2 % a year.
  - vaults.chain.expectedLoss.mean < 330k USD
  - vaults.chain.withdrawalDelay.p95 < 8d
across:
  council.reactionTime: [12h]
  council.commonCause: [0.03 /yr]
  prover.breakRate: [0.3 /yr]
