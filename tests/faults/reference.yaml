version: 1
campaign: reference
description: A bridge, a lender, an oracle and venues on one chain, small enough to run thousands of cells per fault test.
seed: 7
paths: 1024
scenario:
  horizon: 4h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 1570 USD, systemicIntensity: 12 /yr}
    btc: {kind: merton-jump-market, spot: 21000 USD, volatility: 55 %/yr, systemicIntensity: 12 /yr,
          systemicLoading: 0.8}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 60M USD, fee: 30 bps,
           arbitrageTiming: next-tick}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 90M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 400M USD, positionSize: 20k USD,
             cohorts: 32, borrowersAdapt: true, policy: top-up}
    bridge: {kind: multisig-bridge, chain: ethereum, market: btc, signers: 9, threshold: 6,
             largestOrganisation: 3, tvl: 200M USD, immutable: true, limit: token-bucket,
             bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 2h}
  correlations:
    - {between: [eth, btc], correlation: 0.84}
  stress:
    - {at: 30m, shock: volatility, market: eth, multiple: 1.7, for: 3h}
    - {name: rush, at: 1h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 2h}
    - {at: 1h, shock: liquidity-flight, venue: pool, fraction: 57 %, halfLife: 1h}
    - {at: 90m, shock: price-jump, market: eth, size: -25 %, fall: 20m, recovery: 2h}
    - {name: key-theft, at: 30m, shock: key-compromise, target: bridge}
sweep:
  twap.window: {from: 6m, to: 60m, steps: 10}
  vaults.liquidationThreshold: {from: 70 %, to: 85 %, steps: 50}
  bridge.detectionTime: {from: 30m, to: 5h, steps: 10}
objectives:
  robustness: minimise vaults.badDebt.es95
  scalability: minimise bridge.delay.mean
  efficiency: maximise vaults.capitalEfficiency.mean
