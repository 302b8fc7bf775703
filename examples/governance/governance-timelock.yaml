# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: governance-timelock
description: >-
  How long should the voting period and the timelock be, and who should be able to pause lending? Delegates need time to
  vote, and guardians need time to veto a proposal that uses bought votes to drain the treasury. But slow governance
  also delays a pause. Once the collateral falls below the oracle's minimum price, attackers borrow against worthless
  tokens until lending is paused. A security council can pause sooner than a vote.
seed: 20240729
paths: 512
scenario:
  horizon: 14d
  tick: 12m
  instances:
    gov: {kind: gbm-market, spot: 48.1 USD, volatility: 80 %/yr}
    luna: {kind: gbm-market, spot: 80 USD, volatility: 60 %/yr}
    chain: {kind: proof-of-stake-chain}
    # This venue represents all exchanges together, so its depth is constant.
    exchange: {kind: constant-product-venue, chain: chain, market: gov, liquidity: 60M USD, fee: 5 bps,
               liquiditySpeed: 0 /yr}
    pool: {kind: constant-product-venue, chain: chain, market: luna, liquidity: 500M USD, fee: 25 bps}
    feed: {kind: push-feed, chain: chain, market: luna, minAnswer: 0.107 USD/token}
    vaults: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 1M USD, initialUtilisation: 5 %,
             liquidationThreshold: 60 %, borrowGap: 5 %, liquidationBonus: 10 %, rateElasticity: 0,
             initialInsuranceFund: 1M USD, policy: top-up}
    dao: {kind: token-governance, votingDelay: 1h, meanVotingTime: 1d, detectionTime: 12h, noticeStages: 3, treasury: 24M USD,
          guardians: 8}
    council: {kind: security-council, signers: 8, threshold: 4, reactionTime: 5h, upgradeDelay: 3d,
      missProbability: 1 %}
    guard: {kind: pause-guard, oracle: feed, governance: dao, fall: 100 %, reaction: 1h, hold: 30d, targets: vaults}
  stress:
    - {name: buyer, at: 1d, attack: vote-buying, governance: dao, market: gov, venue: exchange, budget: 60M USD}
    - {crisis: ust-luna-2022, luna: luna}
    - {name: thieves, at: 5d, attack: stale-price-borrow, lending: vaults, venue: pool, chain: chain, budget: 100k USD,
       speed: 5 USD/s}
measures:
  loss: dao.stolen + vaults.badDebt
uncertainties:
  dao.detectionTime: [1d]
  council.reactionTime: [12h]
  buyer.budget: [120M USD]
sweep:
  dao.votingPeriod: [1d, 3d]
  dao.timelock: [12h, 1d, 2d]
  guard.governance: [dao, council]
current: {dao.votingPeriod: 3d, dao.timelock: 2d, guard.governance: dao}
labels:
  guard.governance: Who may pause
assumptions:
  exchange.refillTime: [5m]
  pool.refillTime: [5m]
objectives:
  loss: minimise loss.mean
  decision-time: {report: dao.decisionTime.mean}
limits:
  - dao.isCaptured.prob < 2 %
  # This is 5 % of the deposits in the lending market.
  - loss.p95 < 1M USD
