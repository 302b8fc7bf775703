# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: perpetual-margin
description: >-
  Which margin mode (isolated or cross), initial margin, maintenance margin and insurance fund does a perpetual
  futures exchange need to get through a fall of 31 % in 40 minutes without auto-deleveraging its profitable
  traders?
seed: 20251010
paths: 256
scenario:
  horizon: 6h
  tick: 30s
  instances:
    sol: {kind: merton-jump-market, spot: 220 USD, volatility: 90 %/yr, assetClass: major}
    sequencer: {kind: proof-of-stake-chain, market: sol, gasLimit: 36M gas}
    contracts: {kind: constant-product-venue, chain: sequencer, market: sol, liquidity: 400M USD, fee: 5 bps}
    feed: {kind: push-feed, chain: sequencer, market: sol}
    # A question about the long run: traders open their positions under each initial margin.
    perps: {kind: perpetual-margin, chain: sequencer, oracle: feed, router: contracts, openInterest: 200M USD,
            leverage: 2.5, leverageSpread: 0.8, tradersAdapt: true, responsiveShare: 30 %}
  stress:
    - {at: 1h, shock: price-jump, market: sol, size: -31 %, fall: 40m, recovery: 1d}
    - {at: 1h, shock: liquidity-flight, venue: contracts, fraction: 90 %, halfLife: 8m, for: 40m, recovery: 1h}
sweep:
  perps.marginMode: [isolated, cross]
  perps.initialMargin: [5 %, 10 %, 20 %]
  perps.maintenanceFraction: [30 %, 60 %, 90 %]
  perps.initialInsuranceFund: [1M USD, 5M USD, 10M USD]
current: {perps.marginMode: cross, perps.initialMargin: 10 %, perps.maintenanceFraction: 60 %, perps.initialInsuranceFund: 1M USD}
measures:
  # Assumed: such a crash comes once a year, a closure costs 5 % of the position, and the fund costs 10 % a year.
  # Traders' capital is only reported, because isolated margin merely keeps their cash outside the account.
  cost: 0.05 * perps.liquidated + 0.05 * perps.adlNotional + 0.1 * perps.initialInsuranceFund
objectives:
  cost: minimise cost.mean
  longs-closed: {report: perps.longsClosed.mean}
  capital: {report: perps.capitalPerNotional.mean}
limits:
  - perps.adlNotional.p95 < 10M USD
  - perps.socialisedLoss.p95 < 500k USD
change:
  perps.initialMargin: {step: 5 points}
labels:
  perps.maintenanceFraction: Maintenance share of initial margin
  perps.initialInsuranceFund: Insurance fund
