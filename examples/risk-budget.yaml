# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: risk-budget
description: >-
  Which volatility target, lookback period and leverage limit give a 200M USD fund the most ether exposure without a 50
  % drawdown? The fund borrows dollars in calm markets, and its sales in a crash move the price.
seed: 20210519
paths: 512
scenario:
  horizon: 180d
  tick: 4h
  instances:
    # Volatility is stochastic and persistent, and sales move the price.
    eth: {kind: heston-market, spot: 2500 USD, initialVariance: 0.3 /yr, varianceMean: 0.5 /yr, leverage: -0.6,
          feedback: 1, dailyVolume: 10B USD}
    rollup: {kind: proof-of-stake-chain, market: eth}
    # Several such funds share 20B USD of depth.
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 5B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr, arbitrageTiming: next-tick}
    feed: {kind: push-feed, chain: rollup, market: eth}
    fund: {kind: balanced-portfolio, market: eth, oracle: feed, router: venues, chain: rollup, value: 200M USD,
           targetVolatility: 60 %/yr, interval: 4h, rule: band, width: 5 %}
  stress:
    - {at: 100d, shock: price-jump, market: eth, size: -35 %, fall: 12h, recovery: 0s}
    - {at: 100d, shock: volatility, market: eth, multiple: 2.5, for: 10d}
    - {at: 100d, shock: liquidity-flight, venue: venues, fraction: 60 %, for: 1d, recovery: 5d}
uncertainties:
  price-jump.size: [-50 %]
  venues.liquidity: [2B USD]
sweep:
  fund.targetVolatility: [20 %/yr, 30 %/yr, 40 %/yr, 50 %/yr]
  fund.lookback: [1d, 10d, 60d]
  fund.leverageLimit: [0.5, 1, 2]
current: {fund.targetVolatility: 40 %/yr, fund.lookback: 60d, fund.leverageLimit: 2}
objectives:
  exposure: maximise fund.tokenWeight.mean
  # A weight of 0.01 is 2M USD of ether, which earns 200k USD in half a year at a return of 20 % a year (assumed).
  cost: {minimise: fund.tradingCost.mean, worth: 0.01 per 200k USD}
limits:
  - fund.isLiquidated.prob < 1 %
  - fund.drawdown.p95 < 50 %
labels:
  fund.targetVolatility: Volatility target
  fund.lookback: Lookback period
