# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: optimistic-oracle
description: >-
  How long should the dispute window of an optimistic oracle be before a lender uses its price? With a short window, an
  attacker can bribe block builders to censor disputes and then borrow against a false price. With a long window, the
  price is so stale in a crash that liquidations are unprofitable unless the liquidation bonus compensates.
seed: 20200312
paths: 256
scenario:
  horizon: 3d
  tick: 3m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 100M USD}
    oracle: {kind: optimistic-oracle, chain: ethereum, market: eth, lenders: vaults, fraudRate: 50 /yr, detectionTime: 30m,
             watchers: 2}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: oracle, router: pool, debt: 50M USD,
             liquidationThreshold: 75 %, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {name: thieves, at: 0s, attack: stale-price-borrow, lending: vaults, venue: pool, chain: ethereum, for: 3d,
       budget: 10M USD, speed: 1M USD/s, buyImpact: 50 %}
    # The example studies censorship alone, and assumes that disputers can always fund their bonds.
    - {name: bribes, at: 12h, attack: challenge-censorship, target: oracle, budget: 40M USD, claim: 100M USD,
       defenderBudget: 100k USD, resourceRatio: none}
    - {name: crash, at: 30h, shock: price-jump, market: eth, size: -40 %, fall: 12h}
measures:
  loss: vaults.badDebt + vaults.bonusPaid + oracle.watchingCost
sweep:
  oracle.window: [1h, 2h, 3h, 4h]
  vaults.liquidationBonus: [5 %, 15 %, 20 %, 25 %, 30 %]
current: {oracle.window: 2h, vaults.liquidationBonus: 5 %}
labels:
  oracle.window: Dispute window
assumptions:
  pool.refillTime: [5m]
objectives:
  loss: minimise loss.mean
  lag: {report: oracle.lag.mean}
limits:
  # An insurance fund of 5 % of the debt would cover this loss.
  - vaults.badDebt.mean < 2.5M USD
  - oracle.falseAccepted.prob < 5 %
  # False prices that both watchers miss. The example assumes 50 attempts a year.
  - oracle.annualLoss < 6M USD
uncertainties:
  bribes.defenderBudget: [50k USD]
  crash.size: [-45 %]
