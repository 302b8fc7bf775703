# One instance of each component kind, to measure its cost. Run: bench instances bench/components.yaml
version: 1
campaign: components
seed: 1
paths: 1024
scenario:
  horizon: 1d
  tick: 1m
  instances:
    gbm: {kind: gbm-market}
    merton: {kind: merton-jump-market}
    kou: {kind: kou-jump-market}
    heston: {kind: heston-market}
    bates: {kind: bates-market}
    regime: {kind: regime-market}
    peg: {kind: peg-market}
    replay: {kind: replay-market}
    bootstrap: {kind: bootstrap-market}
    chain: {kind: proof-of-stake-chain, market: merton}
    shards: {kind: sharded-chain, market: merton}
    miners: {kind: proof-of-work-chain, market: merton}
    servers: {kind: service-pool, market: merton}
    constant: {kind: constant-product-venue, market: merton, chain: chain}
    weighted: {kind: weighted-venue, market: merton, chain: chain}
    stable: {kind: stableswap-venue, market: peg, chain: chain}
    stable3: {kind: stableswap-venue, market: peg, chain: chain, coins: 3}
    concentrated: {kind: concentrated-liquidity-venue, market: merton, chain: chain}
    book: {kind: order-book-venue, market: merton, chain: chain}
    hybrid: {kind: hybrid-venue, market: merton, chain: chain}
    aggregator: {kind: aggregator-venue, market: merton, chain: chain}
    router2: {kind: optimal-router, venues: [constant, constant2]}
    constant2: {kind: constant-product-venue, market: merton, chain: chain}
    router6: {kind: optimal-router, venues: [constant, constant2, weighted, concentrated, book, hybrid]}
    users: {kind: order-flow, market: merton, router: router6}
    perpetual: {kind: perpetual-margin, chain: chain, oracle: feed, router: hybrid, initialInsuranceFund: 5M USD,
      responsiveShare: 30 %}
    mover: {kind: liquidity-rebalancer, venues: [constant, constant2]}
    twap: {kind: twap-oracle, venue: constant}
    ema: {kind: ema-oracle, venue: constant}
    feed: {kind: push-feed, market: merton, chain: chain}
    asserted: {kind: optimistic-oracle, market: merton, chain: chain, lenders: aave}
    both: {kind: composite-oracle, sources: [feed, twap]}
    aave: {kind: cdp-lending, oracle: both, router: router2, chain: chain, cohorts: 64, initialInsuranceFund: 1M USD,
      policy: top-up}
    comet: {kind: compound-lending, oracle: both, router: router2, chain: chain, cohorts: 64,
            initialInsuranceFund: 1M USD, policy: top-up}
    maker: {kind: maker-lending, oracle: both, router: router2, chain: chain, cohorts: 64,
            initialInsuranceFund: 500k USD, mintCapacity: 300M USD, policy: top-up}
    liquity: {kind: liquity-lending, oracle: both, router: router2, chain: chain, cohorts: 64, poolRefill: 12 /yr,
      policy: top-up}
    deposits: {kind: exchange-deposits, chain: miners}
    council: {kind: security-council, upgradeDelay: 3d, missProbability: 1 %}
    prover: {kind: prover-fleet, chain: chain}
    optimistic: {kind: optimistic-rollup, chain: chain, prover: prover, council: council, airgap: 3.5d}
    validity: {kind: validity-rollup, chain: chain, prover: prover, council: council, executionDelay: 21h}
    stakers: {kind: validator-stake, market: merton, restaking: services}
    services: {kind: restaking-network, stake: stakers}
    dao: {kind: token-governance, timelock: 2d, guardians: 8, votingDelay: 43.8h}
    treasury: {kind: council-treasury, market: merton, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    guard: {kind: pause-guard, market: merton, governance: dao, targets: aave}
    steward: {kind: risk-steward, venue: constant, lenders: aave}
    watch: {kind: outflow-guard, watched: treasury, targets: treasury, amount: 1M USD}
    signers: {kind: multisig-bridge, chain: chain, host: region, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    messages: {kind: optimistic-bridge, chain: chain, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    client: {kind: light-client-bridge, chain: chain, stake: stakers, prover: prover, council: council, limit: both,
      dailyLimit: 10M USD, bucketCapacity: 5M USD, bucketRate: 200 USD/s}
    region: {kind: shared-host}
    fund: {kind: insurance-fund, covered: [signers, aave], market: merton, capital: 20M USD}
    providers: {kind: liquidity-network-bridge, chain: chain}
    custodian: {kind: custodian, market: merton}
    surface: {kind: volatility-surface, market: merton}
    options: {kind: portfolio-margin, chain: chain, oracle: feed, surface: surface, router: constant,
              initialInsuranceFund: 5M USD}
    pool: {kind: pool-perpetuals, chain: chain, oracle: feed, market: merton, openInterestCap: 30M USD}
    vault: {kind: option-vault, oracle: feed, surface: surface}
    hedger: {kind: delta-hedger, book: vault, chain: chain, router: constant}
    makers: {kind: option-market-maker, market: merton, surface: surface}
    buyer: {kind: option-hedger, book: vault, desk: makers, chain: chain, router: constant}
    balanced: {kind: balanced-portfolio, oracle: feed, router: constant, chain: chain}
    parity: {kind: risk-parity-portfolio, venues: [constant, constant2, weighted, concentrated], interval: 1h,
      targetVolatility: 30 %/yr}
    protocol: {kind: treasury, router: constant, ownRouter: weighted, ether: 39M USD, ownTokens: 250M USD}
