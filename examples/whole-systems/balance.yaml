# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: balance
description: >-
  A thief steals a bridge's keys, takes unbacked tokens, sells some and borrows against the rest. Which outflow limit and
  supply cap contain the loss at the lowest cost, without long waits for honest users? The system and its limits are invented.
paths: 128

scenario:
  horizon: 12h
  tick: 10m                    # the time step
  stressTick: 1m               # the time step around shocks and attacks
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    chain: {kind: proof-of-stake-chain, market: eth}

    # The bridge locks ETH and issues a token for it.
    bridge:
      kind: multisig-bridge
      chain: chain
      market: eth
      tvl: 60M USD
      outflow: 1M USD/d
      inflow: 1M USD/d
      immutable: true          # No owner can lift the outflow limit.
      limit: token-bucket      # Withdrawals drain a bucket, and wait while it is empty.
      bucketRate: 24M USD/d
      detectionTime: 30m
      pauseTime: none          # The bridge stays closed after a theft. Reopening it would start a run.
    token:
      kind: peg-market
      bridge: bridge
      underlying: eth
      spot: 2000 USD
      par: 2000 USD
      supply: 30k token
      pegReversion: 10k /yr    # The price follows the backing within about an hour.

    # The token trades in three pools, which share the settings of pool-*. A router balances each order among them.
    pool-*: {kind: constant-product-venue, chain: chain, market: token, refillTime: 5m}
    pool-a: {liquidity: 24M USD}
    pool-b: {liquidity: 16M USD}
    pool-c: {liquidity: 10M USD}
    router: {kind: optimal-router, chain: chain, market: token, venues: [pool-*]}

    # The lender lends ETH against the token. When the token falls, it liquidates loans through the router.
    feed: {kind: push-feed, market: token}
    lender:
      kind: cdp-lending
      chain: chain
      oracle: feed
      router: router
      borrowed: eth
      debt: 3M USD
      initialUtilisation: 15 %
      liquidationThreshold: 93 %
      liquidationBonus: 2 %
      cohorts: 8               # Eight groups of borrowers hold up to three times their debt as collateral.
      ratioHigh: 3
      ratioDecay: 2            # Most of the debt is in the groups with the least collateral.

  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    # The thief sells through the router, and borrows from every lender that accepts the token.
    - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, market: token, venue: router, pace: 100k USD/s}
    # Honest users withdraw 20M USD, which is 120 times their usual rate, as in Nomad's busiest four hours.
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}

  # The same system faces each case.
  cases:
    theft: [keys, thief]
    busy-day: [rush]

sweep:
  # The size of the bucket, which is the most that can leave at once.
  bridge.bucketCapacity: [4M USD, 8M USD, 12M USD, 18M USD, 24M USD]
  # Honest borrowers fill the cap. To be cautious, the thief can still use today's room under it.
  lender.supplyCap: [5M USD, 10M USD, 15M USD, 20M USD]
labels:
  totalCost: Cost a year
  bridge.bucketCapacity: Outflow limit

# These limits were chosen to show the trade-off with a clear margin.
limits:
  - thief.victimLoss.p95 in theft < 16M USD         # security: holders, pools and the lender together
  - lender.badDebt.p95 in theft < 1.2M USD          # security
  - bridge.annualLoss < 2M USD                      # security: all thefts, by rate and amount
  - bridge.delayMax.p95 in busy-day < 7h            # scalability

# Of the configurations within the limits, the one with the lowest cost per year is recommended.
costs:
  expected-loss: 5 % * thief.victimLoss in theft    # one theft in twenty years
  lost-income: 600k USD - 3 % * lender.supplyCap    # capital efficiency: 3 % of what the cap lacks to 20M USD

store: []                                           # Keep only the measures that the decision needs.
