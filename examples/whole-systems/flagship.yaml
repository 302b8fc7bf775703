# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: flagship
description: >-
  Which outflow limit, supply caps and guardian delay contain the theft of a bridge's keys at the lowest cost, without
  long waits for honest users? All inputs and limits are invented. One bridged token is collateral at ten lenders and
  trades at twenty venues on five chains. The attacker sells or pledges unbacked tokens wherever they yield most.
seed: 20260418
paths: 256
scenario:
  horizon: 8h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    # The outflow limit refills by 36M USD an hour, so stolen keys take more than the limit until the guardian acts.
    # A monitor that matches releases with deposits is assumed to notice a theft in 5 minutes. An alarm on volume would
    # not serve, because an honest rush empties the bucket as the thief does. After a theft, the bridge stays closed.
    bridge: {kind: multisig-bridge, chain: main, market: eth, council: owner, tvl: 400M USD, outflow: 100 USD/s,
             signers: 9, threshold: 6, limit: token-bucket, bucketRate: 10k USD/s, detectionTime: 5m, pauseTime: none}
    # The limit binds the signers only because others own the contracts. The owner's keys could still take everything.
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    token: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD, supply: 200k token,
            pegReversion: 10k /yr, impactDepth: 5M USD}
    # The guardian who closes the bridge also freezes the lenders.
    guard: {kind: outflow-guard, watched: bridge, freezes: [lend-*], sampleInterval: 5m, reaction: 0s, hold: 1d,
            regions: 3}

    # Each chain has four venues and two lenders, which share a router. One lender values the token at its exchange
    # rate to ETH and so ignores a depeg. The other follows the market price and liquidates.
    eth-feed: {kind: push-feed, market: eth}
    rate: {kind: exchange-rate-oracle, market: token, underlying: eth-feed, maxRateGrowth: 9.68 %/yr}
    feed: {kind: push-feed, market: token}
    pool-*: {kind: constant-product-venue, market: token, refillTime: 5m}
    router-*: {kind: optimal-router, market: token}
    lend-*: {kind: cdp-lending, borrowed: eth, initialUtilisation: 40 %, supplyCap: 30M USD, cohorts: 8,
             ratioDecay: 2, ratioHigh: 3, depositRunSpeed: 1000 /yr, initialInsuranceFund: 1M USD, policy: top-up}
    lend-*-rate: {oracle: rate, liquidationThreshold: 93 %, liquidationBonus: 2 %}
    lend-*-feed: {oracle: feed, liquidationThreshold: 80 %, liquidationBonus: 7 %}

    main: {kind: proof-of-stake-chain, market: eth}
    pool-main-1: {chain: main, liquidity: 30M USD}
    pool-main-2: {chain: main, liquidity: 20M USD}
    pool-main-3: {chain: main, liquidity: 10M USD}
    pool-main-4: {chain: main, liquidity: 5M USD}
    router-main: {chain: main, venues: [pool-main-*]}
    lend-main-rate: {chain: main, router: router-main, debt: 10M USD}
    lend-main-feed: {chain: main, router: router-main, debt: 9M USD}

    north: {kind: proof-of-stake-chain, market: eth}
    pool-north-1: {chain: north, liquidity: 15M USD}
    pool-north-2: {chain: north, liquidity: 10M USD}
    pool-north-3: {chain: north, liquidity: 5M USD}
    pool-north-4: {chain: north, liquidity: 2M USD}
    router-north: {chain: north, venues: [pool-north-*]}
    lend-north-rate: {chain: north, router: router-north, debt: 9M USD}
    lend-north-feed: {chain: north, router: router-north, debt: 8M USD}

    south: {kind: proof-of-stake-chain, market: eth}
    pool-south-1: {chain: south, liquidity: 10M USD}
    pool-south-2: {chain: south, liquidity: 6M USD}
    pool-south-3: {chain: south, liquidity: 4M USD}
    pool-south-4: {chain: south, liquidity: 2M USD}
    router-south: {chain: south, venues: [pool-south-*]}
    lend-south-rate: {chain: south, router: router-south, debt: 8M USD}
    lend-south-feed: {chain: south, router: router-south, debt: 7M USD}

    east: {kind: proof-of-stake-chain, market: eth}
    pool-east-1: {chain: east, liquidity: 8M USD}
    pool-east-2: {chain: east, liquidity: 4M USD}
    pool-east-3: {chain: east, liquidity: 2M USD}
    pool-east-4: {chain: east, liquidity: 1M USD}
    router-east: {chain: east, venues: [pool-east-*]}
    lend-east-rate: {chain: east, router: router-east, debt: 7M USD}
    lend-east-feed: {chain: east, router: router-east, debt: 6M USD}

    west: {kind: proof-of-stake-chain, market: eth}
    pool-west-1: {chain: west, liquidity: 4M USD}
    pool-west-2: {chain: west, liquidity: 2M USD}
    pool-west-3: {chain: west, liquidity: 1M USD}
    pool-west-4: {chain: west, liquidity: 1M USD}
    router-west: {chain: west, venues: [pool-west-*]}
    lend-west-rate: {chain: west, router: router-west, debt: 7M USD}
    lend-west-feed: {chain: west, router: router-west, debt: 6M USD}

    # The attacker sells on all five chains.
    exit: {kind: optimal-router, market: token, venues: [pool-*]}
  stress:
    # Real quorums have fallen together, so the keys are stolen whatever the threshold.
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, market: token, venue: exit, pace: 100k USD/s,
       lenders: [lend-*]}
    # Honest users withdraw 72M USD in half an hour.
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 400, for: 30m}
  cases:
    theft: [keys, thief]
    busy-day: [rush]
sweep:
  bridge.bucketCapacity: [20M USD, 45M USD, 60M USD, 150M USD]
  # Honest borrowers fill each cap, and the thief can still use today's room under it. Ten full caps and the pools must
  # fit into the token's supply of 400M USD.
  lend-*.supplyCap: [20M USD, 25M USD, 30M USD]
  bridge.responseTime: [15m, 2h]
current: {bridge.bucketCapacity: 150M USD, lend-*.supplyCap: 30M USD, bridge.responseTime: 2h}
labels:
  totalCost: Cost a year
  bridge.bucketCapacity: Outflow limit
  lend-*.supplyCap: Supply cap of each lender
  bridge.responseTime: Guardian delay
measures:
  bad-debt: lend-*.badDebt
  guardian-delay: bridge.responseTime
# Costs per year. The attack is assumed to occur once in twenty years, and lower caps to cost income.
# They omit thefts through the owner and through bugs, which the attack routes in the report show.
costs:
  expected-lender-loss: 5 % * thief.lenderLoss
  expected-liquidity-loss: 5 % * thief.liquidityLoss
  expected-holder-loss: 5 % * thief.holderLoss
  lost-loans: 1.5M USD - 0.5 % * lend-*.supplyCap
objectives:
  cost: minimise totalCost.mean
  delay: {maximise: guardian-delay.mean, worth: 200k USD per 1h}
  holders: minimise thief.holderLoss.mean
  liquidity-providers: minimise thief.liquidityLoss.mean
limits:
  # A fifth of the value locked, and 2 % of it.
  - thief.victimLoss.p95 in theft < 80M USD
  - bad-debt.p95 in theft < 8M USD
  - bridge.delayMax.p95 in busy-day < 45m
  # No outflow limit binds the owner, who can take everything. The expected loss a year may be 3 % of the value locked.
  - bridge.annualLoss < 12M USD
