# A window of 5m with a threshold of 70 % withstands a push to exactly 1.5 times the price. With the same budget, a push
# to 2 costs the lender 24M USD. The search must find this, although the file lists no other multiple.
version: 1
campaign: attacker-pushes-harder
seed: 20200312
paths: 64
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
             cohorts: 32, liquidationsPerBlock: 28, borrowersAdapt: true, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 1h, shock: volatility, market: eth, multiple: 2, for: 24h}
    - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
    - {at: 15h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum, budget: 60M USD,
       collateral: 80M USD, targetMultiple: 1.5, sizing: fixed, holdTime: 0s}
uncertainties: {}
sweep:
  twap.window: [5m]
  vaults.liquidationThreshold: [70 %]
objectives:
  loss: minimise vaults.badDebt.es99
limits:
  - vaults.badDebt.p50 < 8M USD
