# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: rebalancing-tools
description: >-
  What is the cheapest way, including gas, to keep a fund of 500,000 USD about 50 % in ether? The campaign compares
  rebalancing to the target with rebalancing to the edge of a tolerance band, for five band widths on two chains.
seed: 19880601
paths: 512
scenario:
  horizon: 180d
  tick: 4h
  instances:
    eth: {kind: merton-jump-market, spot: 2500 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    mainnet: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 1B USD, fee: 5 bps,
              liquiditySpeed: 0 /yr,
             arbitrageTiming: next-tick}
    layer2: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 50M USD, fee: 30 bps,
             liquiditySpeed: 0 /yr,
             arbitrageTiming: next-tick}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    fund: {kind: balanced-portfolio, oracle: feed, router: mainnet, chain: fund.router.chain, value: 500k USD,
           interval: 4h}
uncertainties:
  eth.volatility: [110 %/yr]
  ethereum.referenceBaseFee: [100 gwei]
sweep:
  fund.router: [mainnet, layer2]
  fund.rule: [threshold, band]
  fund.width: [1 %, 2 %, 3 %, 4 %, 8 %]
current: {fund.router: mainnet, fund.rule: threshold, fund.width: 1 %}
objectives:
  cost: minimise fund.tradingCost.mean
  trades: {report: fund.trades.mean}
limits:
  - fund.trackingError.p95 < 3 %/yr
  # The budget for trading is 1 % of the fund a year (assumed).
  - fund.tradingCost.mean < 2500 USD
labels:
  fund.router: Venue
  fund.rule: Rebalancing rule
  fund.width: Band width
