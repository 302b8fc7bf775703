# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: oracle-design
description: >-
  Which TWAP window, type of average and truncation should a lending market use for a token that trades in one thin
  pool? An average can be manipulated by an attacker who holds the spot price up or proposes two consecutive blocks. A
  longer window makes holding the price dearer, but reacts later to a crash, which a lower liquidation threshold must
  then absorb.
seed: 20220402
paths: 384
scenario:
  horizon: 14h
  tick: 12s
  instances:
    token: {kind: merton-jump-market, spot: 380 USD, volatility: 90 %/yr}
    ethereum: {kind: proof-of-stake-chain, gasLimit: 30M gas}
    pool: {kind: constant-product-venue, chain: ethereum, market: token, liquidity: 8M USD, fee: 30 bps,
           arbitrageTiming: next-tick}
    book: {kind: constant-product-venue, chain: ethereum, market: token, liquidity: 50M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, cadence: 15s}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 15M USD, positionSize: 20k USD,
             initialUtilisation: 60 %, cohorts: 32, liquidationThreshold: 78 %, borrowersAdapt: true}
  stress:
    - {name: market-push, at: 2h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum,
       budget: 60M USD, collateral: 8M USD, targetMultiple: 1.7, holdTime: 0s, maxWait: 2h}
    - {name: proposer-push, at: 6h, attack: twap-manipulation, target: twap, lending: vaults, chain: ethereum,
       regime: proposer-control, proposerShare: 10 %, maxWait: 2h, budget: 60M USD, collateral: 8M USD,
       targetMultiple: 1.7, holdTime: 12s}
    - {name: crash, at: 10h, shock: price-jump, market: token, size: -45 %, fall: 2h, recovery: 0s}
sweep:
  twap.window: [5m, 15m, 30m]
  twap.mean: [arithmetic, median]
  twap.truncation: [none, 9116]
  vaults.liquidationThreshold: [66 %, 78 %]
current: {twap.window: 30m, twap.mean: arithmetic, twap.truncation: none, vaults.liquidationThreshold: 78 %}
uncertainties:
  # The slower arbitrageurs are, the cheaper it is to hold the price.
  pool.refillTime: [1m]
assumptions:
  book.refillTime: [5m]
change:
  vaults.liquidationThreshold: {step: 3 points}
labels:
  twap.mean: Type of average
  twap.truncation: Largest move per block, in ticks
objectives:
  ltv: maximise vaults.capitalEfficiency.mean
  loss: {report: vaults.badDebt.mean}
  lag: {report: twap.lag.mean}
limits:
  - vaults.badDebt.p95 < 200k USD
  - market-push.success.prob < 1 %
  - proposer-push.success.prob < 1 %
