# An uncertainty is listed under 'sweep'. Expected: an error at price-path.severity that suggests 'uncertainties'.
version: 1
campaign: sev
description: >-
  Which oracle window and liquidation threshold let a lending market survive Black Thursday? An attacker can manipulate
  a short TWAP window, while a long window delays liquidations. A higher liquidation threshold makes both problems
  worse.
seed: 20200312
paths: 512
scenario:
  horizon: 25h
  tick: 12s
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 16M USD, fee: 30 bps,
           arbitrageTiming: next-tick}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 120M USD, initialUtilisation: 60 %,
             cohorts: 32, liquidationsPerBlock: 28, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 1h, shock: volatility, market: eth, multiple: 2, for: 24h}
    - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
    - {at: 15h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum, budget: 60M USD,
       collateral: 80M USD, targetMultiple: 1.5, holdTime: 2m}
sweep:
  twap.window: [5m, 15m]
  price-path.severity: [0.2, 1]
objectives:
  robustness: minimise vaults.badDebt.es99
  scalability: minimise twap.lag.p95
  efficiency: maximise vaults.capitalEfficiency.mean
limits:
  - vaults.badDebt.p99 < 8M USD
  - twap-manipulation.success.prob < 1 %
