# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: hybrid-book
description: >-
  How much of a hybrid exchange's capital must be in its on-chain pool rather than its order book, and how high can a
  lender that liquidates there set its liquidation threshold? In a crash like that of October 2025, market makers
  withdraw and the order book's sequencer fails, but the pool's liquidity remains.
seed: 20251010
paths: 256
scenario:
  horizon: 8h
  tick: 12s
  instances:
    sol: {kind: merton-jump-market, spot: 220 USD, volatility: 90 %/yr}
    host: {kind: proof-of-stake-chain, market: sol, gasLimit: 36M gas}
    sequencer: {kind: proof-of-stake-chain, market: sol, gasLimit: 36M gas}
    exchange: {kind: hybrid-venue, chain: host, sequencer: sequencer, market: sol, liquidity: 60M USD}
    oracle: {kind: twap-oracle, chain: host, venue: exchange, window: 5m}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: host, oracle: oracle, router: exchange, debt: 80M USD, cohorts: 32,
             positionSize: 20k USD, borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {at: 2h, shock: price-jump, market: sol, size: -31 %, fall: 40m}
    - {at: 2h, shock: volatility, market: sol, multiple: 3, for: 3h}
    - {name: withdrawal, at: 2h, shock: liquidity-flight, venue: exchange, fraction: 98 %, halfLife: 5m, for: 2h,
       recovery: 6h}
    - {name: outage, at: 150m, shock: chain-halt, chain: sequencer, for: 30m}
sweep:
  exchange.ammCapital: [0 %, 20 %, 40 %, 70 %]
  vaults.liquidationThreshold: [65 %, 70 %, 75 %, 80 %]
current: {exchange.ammCapital: 0 %, vaults.liquidationThreshold: 80 %}
uncertainties:
  price-jump.severity: [1.2]
  outage.for: [1h]
change:
  vaults.liquidationThreshold: {step: 3 points}
labels:
  exchange.ammCapital: Share of capital in the pool
  outage.for: Sequencer outage
objectives:
  ltv: maximise vaults.capitalEfficiency.mean
  # A pool needs more capital than an order book for the same depth.
  capital: {report: exchange.capitalPerDepth.mean}
  loss: {report: vaults.badDebt.es95}
limits:
  - vaults.badDebt.p95 < 1M USD
  - exchange.timeWithoutQuotes.mean < 5m
