# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: flagship
description: >-
  What should a market that spans three chains change first, what does the change cost, and what would still make it
  fail? The campaign simulates a ten-day crisis. It covers lending on Ethereum and on a validity rollup, perpetual
  futures on an optimistic rollup, a bridge, and the validators, provers, councils and hosts that they depend on.
seed: 20260101
paths: 128
scenario:
  horizon: 10d
  tick: 30m
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD, systemicIntensity: 12 /yr}
    btc: {kind: merton-jump-market, spot: 60000 USD, volatility: 55 %/yr, systemicIntensity: 12 /yr, systemicLoading: 0.8}
    region: {kind: shared-host}
    elsewhere: {kind: shared-host}
    validators: {kind: validator-stake, market: eth, securedValue: 2000M USD}
    council: {kind: security-council}
    # One chain and two rollups on it.
    ethereum: {kind: proof-of-stake-chain, market: eth, stake: validators}
    prover: {kind: prover-fleet, chain: ethereum}
    optimistic: {kind: optimistic-rollup, chain: ethereum, host: region, council: council, tvl: 600M USD}
    validity: {kind: validity-rollup, chain: ethereum, prover: prover, council: council, tvl: 400M USD}
    # Bitcoin arrives over a bridge. The wrapped token is worth only as much as the reserves that back it.
    bridge: {kind: multisig-bridge, chain: ethereum, market: btc, host: region, secondHost: region, signers: 9,
             threshold: 5, largestOrganisation: 4, tvl: 200M USD, limit: governor, keyCompromise: 0.3 /yr,
             detectionTime: 3h}
    wrapped: {kind: peg-market, underlying: btc, bridge: bridge, par: 60000 USD, spot: 60000 USD, supply: 3333 token}
    main-pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 120M USD, fee: 30 bps, liquiditySpeed: 0 /yr}
    main-book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 200M USD, fee: 5 bps, liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, chain: ethereum, venues: [main-pool, main-book]}
    perps-book: {kind: constant-product-venue, chain: optimistic, market: eth, liquidity: 400M USD, fee: 5 bps, liquiditySpeed: 0 /yr}
    wrapped-pool: {kind: constant-product-venue, chain: validity, market: wrapped, liquidity: 80M USD, fee: 30 bps, liquiditySpeed: 0 /yr}
    main-feed: {kind: push-feed, chain: ethereum, market: eth}
    perps-feed: {kind: push-feed, chain: optimistic, market: eth, host: region}
    second-feed: {kind: push-feed, chain: optimistic, market: eth, host: elsewhere}
    both-feeds: {kind: composite-oracle, chain: optimistic, market: eth, sources: [perps-feed, second-feed],
                 rule: liquity}
    wrapped-feed: {kind: push-feed, chain: validity, market: wrapped}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: main-feed, router: router, debt: 250M USD, cohorts: 16,
             borrowersAdapt: true}
    loans: {kind: cdp-lending, chain: validity, oracle: wrapped-feed, router: wrapped-pool, debt: 60M USD, cohorts: 16}
    # A question about the long run: traders open their positions under each initial margin.
    perps: {kind: perpetual-margin, chain: optimistic, oracle: perps-feed, router: perps-book, openInterest: 150M USD,
            marginMode: cross, leverage: 3, tradersAdapt: true}
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, reaction: 1h, hold: 12h}
  correlations:
    - {between: [eth, btc], correlation: 0.84}
  stress:
    - {name: fall, at: 2d, shock: price-jump, market: eth, size: -35 %, fall: 12h, recovery: 10d}
    - {name: fall-of-btc, at: 2d, shock: price-jump, market: btc, size: -25 %, fall: 12h, recovery: 10d}
    - {at: 2d, shock: gas-demand, chain: ethereum, multiple: 2.5, for: 2d}
    - {at: 2d, shock: liquidity-flight, venue: main-pool, fraction: 60 %, for: 2d}
    - {at: 2d, shock: liquidity-flight, venue: wrapped-pool, fraction: 60 %, for: 2d}
    - {at: 2d, shock: liquidity-flight, venue: perps-book, fraction: 60 %, for: 2d}
    - {name: outage, at: 54h, shock: pause, target: region, for: 6h}
    # An attacker who takes over the host can send false data to every service that relies on it.
    - {name: takeover, at: 6d, shock: host-takeover, host: region, for: 2h, severity: 0}
    - {name: halt, at: 50h, shock: chain-halt, chain: ethereum, for: 30m}
costs:
  bad-debt-on-ethereum: vaults.badDebt
  bad-debt-of-wrapped-loans: loans.badDebt
  losses-of-the-exchange: perps.badDebt
  thefts: bridge.expectedLoss
  rollups: optimistic.expectedLoss + validity.expectedLoss
  keys-and-hosts: bridge.runningCost
  waiting: bridge.livenessCost + optimistic.lockedCost + validity.lockedCost
sweep:
  vaults.liquidationThreshold: [60 %, 65 %, 70 %, 75 %, 83 %]
  perps.oracle: [perps-feed, both-feeds]
  perps.initialMargin: [5 %, 10 %, 20 %]
  bridge.secondHost: [region, elsewhere]
current: {vaults.liquidationThreshold: 83 %, perps.oracle: perps-feed, perps.initialMargin: 5 %,
          bridge.secondHost: region}
uncertainties:
  fall.size: [-45 %]
  outage.for: [15h]
  halt.for: [6h]
  # A takeover is a once-a-century event that hits all services at once, so it is a stress case, not the base case.
  takeover.severity: [1]
change:
  vaults.liquidationThreshold: {step: 3 points}
  perps.initialMargin: {step: 5 points}
labels:
  perps.oracle: Oracle of the exchange
  bridge.secondHost: Second host of the bridge
assumptions:
  main-pool.refillTime: [5m]
  main-book.refillTime: [5m]
  perps-book.refillTime: [5m]
  wrapped-pool.refillTime: [5m]
objectives:
  cost: minimise totalCost.mean
  # Assumed prices: a year of income from a point of LTV, and a year at 5 % on a point of the open interest.
  ltv: {maximise: vaults.capitalEfficiency.mean, worth: 40k USD per point}
  margin: {minimise: perps.capitalPerNotional.mean, worth: 75k USD per point}
  delay: {report: bridge.delay.mean}
limits:
  # This is 0.1 % per day of the 2 billion USD at stake.
  - totalCost.mean < 20M USD
  - vaults.haircut.p95 < 1 %
