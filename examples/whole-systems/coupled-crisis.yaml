# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: coupled-crisis
description: >-
  Which configuration of a lender, a bridge and a rollup survives a combined crisis, and does it help to pause lending
  while prices fall? A crash raises gas prices, which delays liquidations. A cloud outage and a chain halt delay the
  bridge and the rollup, and attackers target all three. An oracle window or liquidation threshold that is safe in
  isolation can fail when gas costs six times as much and all prices fall together.
seed: 20221108
paths: 512
scenario:
  horizon: 5d
  tick: 4m
  instances:
    eth: {kind: merton-jump-market, spot: 1570 USD, systemicIntensity: 12 /yr}
    btc: {kind: merton-jump-market, spot: 21000 USD, volatility: 55 %/yr, systemicIntensity: 12 /yr,
          systemicLoading: 0.8}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 30 bps,
           arbitrageTiming: next-tick}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 110M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 400M USD, positionSize: 20k USD,
             cohorts: 32, borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
    region: {kind: shared-host}
    dao: {kind: token-governance, treasury: 20M USD, detectionTime: 12h, timelock: 2d, guardians: 8, votingDelay: 43.8h}
    guard: {kind: pause-guard, market: eth, oracle: twap, fall: 100 %, deviation: 10, reaction: 30m, targets: vaults}
    rollup: {kind: optimistic-rollup, chain: ethereum, host: region, tvl: 800M USD, window: 1d, airgap: 6h,
             stallTime: 10m, watchers: 2, watcherPresence: 85 %, detectionTime: 8h, council: owner}
    bridge: {kind: multisig-bridge, chain: ethereum, market: btc, rollup: rollup, host: region, secondHost: region,
             signers: 9, threshold: 6, largestOrganisation: 3, tvl: 200M USD, council: owner, limit: token-bucket,
             bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 2h}
    owner: {kind: security-council, signers: 12, threshold: 9}
  correlations:
    - {between: [eth, btc], correlation: 0.84}
  stress:
    - {at: 12h, shock: price-path, market: eth, shape: ftx-2022}
    - {at: 12h, shock: price-path, market: btc, shape: ftx-2022, asset: btc}
    - {at: 12h, shock: volatility, market: eth, multiple: 1.7, for: 4d}
    - {at: 12h, shock: correlation, market: eth, weight: 50 %, for: 4d}
    - {at: 12h, shock: correlation, market: btc, weight: 50 %, for: 4d}
    - {name: rush, at: 2d, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 2d}
    - {at: 2d, shock: liquidity-flight, venue: pool, fraction: 57 %, halfLife: 12h, recovery: 124d}
    - {at: 2d, shock: liquidity-flight, venue: book, fraction: 40 %, halfLife: 12h, recovery: 124d}
    - {at: 60h, shock: price-jump, market: eth, size: -12 %, fall: 30m, recovery: 12h}
    - {at: 62h, shock: chain-halt, chain: ethereum, for: 90m}
    - {name: outage, at: 62h, shock: pause, target: region, for: 15h}
    - {name: buyer, at: 12h, attack: vote-buying, governance: dao, market: eth, venue: book, budget: 60M USD}
    - {name: oracle-push, at: 70h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum,
       budget: 120M USD, collateral: 120M USD, targetMultiple: 1.4, holdTime: 0s}
    - {name: censorship, at: 50h, attack: challenge-censorship, target: rollup, budget: 200M USD, claim: 200M USD,
       defenderBudget: 50M USD}
    - {name: key-theft, at: 4d, shock: key-compromise, target: bridge}
sweep:
  twap.window: [30m, 2h, 4h, 8h]
  vaults.liquidationThreshold: [75 %, 80 %]
  rollup.watchers: [2, 3, 4]
current: {twap.window: 30m, vaults.liquidationThreshold: 80 %, rollup.watchers: 2}
presets:
  pause-on-fall: {twap.window: 30m, vaults.liquidationThreshold: 80 %, rollup.watchers: 3, guard.fall: 20 %}
change:
  vaults.liquidationThreshold: {step: 3 points}
labels:
  guard.fall: Price fall that pauses lending
objectives:
  ltv: maximise vaults.capitalEfficiency.mean
  loss: {report: vaults.badDebt.es95}
limits:
  - vaults.badDebt.p99 < 25M USD
  - oracle-push.success.prob < 1 %
  # One accepted fraud can empty the rollup. The limit is the same as in challenge-window.yaml.
  - rollup.fraudAccepted.prob < 2 %
  - dao.isCaptured.prob < 5 %
  # This is 10 % of the value locked.
  - bridge.stolen.p95 < 20M USD
  # The owner of both can take everything. The expected losses a year may be 3 % of the values locked.
  - rollup.annualLoss < 24M USD
  - bridge.annualLoss < 6M USD
