# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: oracle-window
description: >-
  Should a lending market change its TWAP window of 30 minutes or its liquidation threshold of 80 % to survive Black
  Thursday? An attacker can manipulate a short window, while a long window delays liquidations. A higher threshold makes
  both problems worse. Neither setting protects against a much thinner pool.
seed: 20200312
paths: 512
scenario:
  horizon: 25h
  tick: 12s
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    # Measure refillTime for your own pools. The advice holds only while it is below about 110 s.
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 16M USD, fee: 30 bps,
           arbitrageTiming: next-tick, refillTime: 1m}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD, fee: 5 bps, refillTime: 1m}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 120M USD, initialUtilisation: 60 %,
             cohorts: 32, liquidationsPerBlock: 28, borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 1h, shock: volatility, market: eth, multiple: 2, for: 24h}
    - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
    - {at: 15h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum, budget: 60M USD,
       collateral: 80M USD, targetMultiple: 1.5, holdTime: 0s}
sweep:
  twap.window: [1m, 5m, 15m, 30m, 1h, 2h]
  vaults.liquidationThreshold: [65 %, 70 %, 75 %, 80 %, 85 %]
current: {twap.window: 30m, vaults.liquidationThreshold: 80 %}
change:
  vaults.liquidationThreshold: {step: 3 points}
objectives:
  loss: minimise vaults.badDebt.es99
  ltv: {maximise: vaults.capitalEfficiency.mean, worth: 40k USD per point} # The price is assumed.
  lag: {report: twap.lag.p95}
limits:
  - vaults.badDebt.p99 < 8M USD
  - twap-manipulation.success.prob < 1 %
