# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: security-budget
description: >-
  How should a security budget of 500,000 USD a year be split between rotating a bridge's keys and paying a rollup's
  watchers, and what should the bridge's outflow limit be? A lending market on the rollup accepts the bridged
  ether as collateral. The objective is the total cost in dollars of thefts, other losses, security controls and delays
  to users.
seed: 20250221
paths: 128
scenario:
  horizon: 90d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 2700 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 500M USD, fraudRate: 0.03 /yr, watcherPresence: 75 %,
             airgap: 3.5d, council: owner}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, tvl: 200M USD, signers: 9, threshold: 6,
             largestOrganisation: 3, council: owner, keyCompromise: 0.1 /yr, detectionTime: 6h, outflow: 60 USD/s,
             inflow: 60 USD/s, limit: token-bucket, bucketRate: 100 USD/s}
    # The owner is not assumed to freeze a false claim.
    owner: {kind: security-council, signers: 12, threshold: 9, missProbability: 100 %}
    wrapped: {kind: peg-market, underlying: eth, bridge: bridge, par: 2700 USD, spot: 2700 USD, supply: 74k token}
    pool: {kind: constant-product-venue, chain: rollup, market: wrapped, liquidity: 200M USD, liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: wrapped}
    vaults: {kind: cdp-lending, chain: rollup, oracle: feed, router: pool, debt: 40M USD, cohorts: 16,
             initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {name: fall, at: 30d, shock: price-jump, market: eth, size: -35 %, fall: 2d, recovery: 30d}
    - {at: 30d, shock: liquidity-flight, venue: pool, fraction: 60 %, for: 3d, recovery: 124d}
    # Worried users rush to withdraw.
    - {name: run, at: 30d, shock: bridge-run, bridge: bridge, multiple: 3, for: 2d}
measures:
  spending: bridge.runningCost + 60k USD/yr * rollup.watchers
  annual-loss: bridge.annualLoss + rollup.annualLoss
costs:
  bridge-thefts: bridge.expectedLoss
  rollup-thefts: rollup.expectedLoss
  bad-debt: vaults.badDebt
  keys: bridge.runningCost
  watchers: 60k USD/yr * rollup.watchers
  waiting: bridge.livenessCost + rollup.lockedCost
sweep:
  bridge.keyRotation: [0.25 /yr, 0.5 /yr, 1 /yr]
  rollup.watchers: [1, 2, 3, 4]
  bridge.bucketCapacity: [5M USD, 15M USD, 50M USD]
current: {bridge.keyRotation: 0.5 /yr, rollup.watchers: 1, bridge.bucketCapacity: 50M USD}
uncertainties:
  bridge.keyCompromise: [0.3 /yr]
  rollup.fraudRate: [0.1 /yr]
  fall.size: [-50 %]
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise totalCost.mean
limits:
  # A quarter of the annual budget.
  - spending.mean < 125k USD
  # This is 3 % of the 700M USD in the bridge and the rollup.
  - annual-loss.mean < 21M USD
  - bridge.quorumLoss < 30M USD
  # Accepted, and not tested here: an attacker who outspends the watchers can empty the rollup. See challenge-window.
  - rollup.pricedLoss < 620M USD
  - bridge.delayMax.p90 < 1d
  - vaults.badDebt.p95 < 1.4M USD
labels:
  bridge.bucketCapacity: Outflow limit
