# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: on-chain-pricing
description: >-
  How many option positions can an account hold and still be liquidated in one transaction? On Derive's
  contracts, a liquidation takes 620k gas plus 231k for each position, and Ethereum allows 16.8M per transaction. A low
  position limit forces market makers to split their books and post margin for risks that would offset. An account above
  the gas limit can never be liquidated.
seed: 20251203
paths: 96
scenario:
  horizon: 3d
  tick: 10m
  instances:
    eth: {kind: bates-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    venues: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    surface: {kind: volatility-surface, market: eth, interval: 30m}
    pricer: {kind: on-chain-pricer, chain: ethereum, exchange: exchange, positionValue: 100k USD,
             makerPositions: 240, gasLimit: 16.8M gas}
    exchange: {kind: portfolio-margin, chain: ethereum, oracle: feed, surface: surface, router: venues, pricer: pricer,
               initialInsuranceFund: 20M USD}
  stress:
    - {name: crash, at: 1d, shock: price-jump, market: eth, size: -16 %, fall: 3h}
    - {name: rush, at: 1d, shock: gas-demand, chain: ethereum, multiple: 2, for: 24h}
sweep:
  pricer.positions: [40, 50, 60, 70, 80, 120]
uncertainties:
  crash.size: [-22 %]
  rush.multiple: [4]
current: {pricer.positions: 120}
labels:
  pricer.positions: Positions per account
assumptions:
  venues.refillTime: [5m]
objectives:
  capital: minimise exchange.capitalPerNotional.mean
  loss: {report: exchange.badDebt.es95}
limits:
  - exchange.socialisedLoss.p95 < 1M USD
  # Any pricing error is profit for the traders who trade against it.
  - pricer.priceError.mean < 1k USD
