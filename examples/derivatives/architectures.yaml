# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: architectures
description: >-
  Should a perpetual futures exchange run on Ethereum, on a rollup with one sequencer or on its own chain, and how much
  leverage can it offer there through a crash? Faster liquidation allows more leverage, but a sequencer can stop and a
  small chain has few validators to secure it.
seed: 20251201
paths: 128
scenario:
  horizon: 12h
  tick: 30s
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD, volatility: 90 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    own-chain: {kind: proof-of-stake-chain, market: eth, slot: 1s, gasLimit: 3M gas}
    contracts: {kind: constant-product-venue, chain: perps.chain, market: eth, liquidity: 600M USD, fee: 5 bps}
    feed: {kind: push-feed, chain: perps.chain, market: eth}
    # A question about the long run: traders open their positions under each initial margin.
    perps: {kind: perpetual-margin, chain: ethereum, oracle: feed, router: contracts, openInterest: 200M USD,
            marginMode: cross, leverage: 6, tradersAdapt: true, initialInsuranceFund: 5M USD}
  stress:
    - {name: fall, at: 2h, shock: price-jump, market: eth, size: -25 %, fall: 40m, recovery: 1d}
    - {at: 2h, shock: liquidity-flight, venue: contracts, fraction: 70 %, halfLife: 10m, for: 2h, recovery: 6h}
    - {name: rush, at: 2h, shock: gas-demand, chain: ethereum, multiple: 6, for: 6h}
    - {name: sequencer, at: 2h, shock: chain-halt, chain: rollup, for: 15m}
    - {name: validators, at: 2h, shock: chain-halt, chain: own-chain, for: 5m}
sweep:
  perps.chain: [ethereum, rollup, own-chain]
  perps.initialMargin: [5 %, 10 %, 20 %, 25 %, 33 %]
uncertainties:
  fall.size: [-35 %]
  sequencer.for: [40m]
  validators.for: [40m]
current: {perps.chain: rollup, perps.initialMargin: 5 %}
change:
  perps.initialMargin: {step: 5 points}
labels:
  perps.chain: Chain
  sequencer.for: Sequencer halt
  validators.for: Validator halt
assumptions:
  contracts.refillTime: [5m]
objectives:
  capital: minimise perps.capitalPerNotional.mean
  loss: {report: perps.badDebt.mean}
  delay: {report: perps.chain.delay.p95}
limits:
  - perps.socialisedLoss.p95 < 500k USD
  - perps.adlNotional.p95 < 10M USD
