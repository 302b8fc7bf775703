# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: risk-parity
description: >-
  Which weighting rule and lookback period minimise a fund's loss over a year in which all assets crash together, as in
  March 2020? The fund holds 20M USD in bitcoin, ether, a smaller token and tokenised gold, and has a volatility target
  of 25 % a year. It now gives each asset an equal share of the risk, estimated over 30 days.
seed: 20200312
paths: 384
scenario:
  horizon: 365d
  tick: 2h
  stressTick: 1h # The fund trades once a day.
  instances:
    # Each asset's drift is half its volatility. With equal Sharpe ratios, risk parity should perform best.
    btc: {kind: merton-jump-market, spot: 60000 USD, volatility: 50 %/yr, drift: 25 %/yr}
    eth: {kind: merton-jump-market, spot: 2500 USD, volatility: 65 %/yr, drift: 32 %/yr}
    sol: {kind: merton-jump-market, spot: 150 USD, volatility: 90 %/yr, drift: 45 %/yr}
    gold: {kind: merton-jump-market, spot: 2600 USD, volatility: 15 %/yr, drift: 7.5 %/yr, jumpIntensity: 0 /yr}
    btc-pool: {kind: constant-product-venue, market: btc, liquidity: 2B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
               arbitrageTiming: next-tick}
    eth-pool: {kind: constant-product-venue, market: eth, liquidity: 2B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
               arbitrageTiming: next-tick}
    sol-pool: {kind: constant-product-venue, market: sol, liquidity: 500M USD, fee: 30 bps, liquiditySpeed: 0 /yr,
               arbitrageTiming: next-tick}
    # The least volatile token is also the least liquid. Pools are arbitraged before the fund trades, not after.
    gold-pool: {kind: constant-product-venue, market: gold, liquidity: 200M USD, fee: 30 bps, liquiditySpeed: 0 /yr,
               arbitrageTiming: next-tick}
    fund: {kind: risk-parity-portfolio, venues: [btc-pool, eth-pool, sol-pool, gold-pool], value: 20M USD,
           targetVolatility: 25 %/yr, interval: 1d, initialCorrelation: 0.5}
  correlations:
    - {between: [btc, eth], correlation: 0.82}
    - {between: [btc, sol], correlation: 0.7}
    - {between: [eth, sol], correlation: 0.78}
    - {between: [btc, gold], correlation: 0.1}
    - {between: [eth, gold], correlation: 0.1}
    - {between: [sol, gold], correlation: 0.1}
  stress:
    # Without these shocks and with a 30-day lookback, risk parity returns 12.7 % and equal weights return 10.5 %. For
    # three weeks, all correlations are 1 and every market is three times as volatile.
    - {at: 180d, shock: correlation, market: btc, weight: 100 %, for: 21d}
    - {at: 180d, shock: correlation, market: eth, weight: 100 %, for: 21d}
    - {at: 180d, shock: correlation, market: sol, weight: 100 %, for: 21d}
    - {at: 180d, shock: correlation, market: gold, weight: 100 %, for: 21d}
    - {at: 180d, shock: volatility, market: btc, multiple: 3, for: 21d}
    - {at: 180d, shock: volatility, market: eth, multiple: 3, for: 21d}
    - {at: 180d, shock: volatility, market: sol, multiple: 3, for: 21d}
    - {at: 180d, shock: volatility, market: gold, multiple: 3, for: 21d}
    - {name: btc-fall, at: 180d, shock: price-jump, market: btc, size: -45 %, fall: 10d}
    - {name: eth-fall, at: 180d, shock: price-jump, market: eth, size: -50 %, fall: 10d}
    - {name: sol-fall, at: 180d, shock: price-jump, market: sol, size: -60 %, fall: 10d}
    - {name: gold-fall, at: 180d, shock: price-jump, market: gold, size: -12 %, fall: 10d}
    - {at: 180d, shock: liquidity-flight, venue: btc-pool, fraction: 60 %, for: 21d, recovery: 5d}
    - {at: 180d, shock: liquidity-flight, venue: eth-pool, fraction: 60 %, for: 21d, recovery: 5d}
    - {at: 180d, shock: liquidity-flight, venue: sol-pool, fraction: 60 %, for: 21d, recovery: 5d}
    - {at: 180d, shock: liquidity-flight, venue: gold-pool, fraction: 60 %, for: 21d, recovery: 5d}
sweep:
  fund.weights: [equal-risk, inverse-volatility, equal-weight]
  fund.lookback: [5d, 10d, 30d, 90d]
uncertainties:
  # After an overnight crash, a fund with a short lookback period sells at the bottom.
  btc-fall.fall: [8h]
  eth-fall.fall: [8h]
  sol-fall.fall: [8h]
  gold-fall.size: [-25 %]
  gold-pool.liquidity: [50M USD]
current: {fund.weights: equal-risk, fund.lookback: 30d}
objectives:
  loss: minimise fund.lost.mean
  cost: {report: fund.tradingCost.mean}
limits:
  - fund.drawdown.p95 < 55 %
labels:
  fund.weights: Weighting rule
  fund.lookback: Lookback period
