# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: pool-perpetuals
description: >-
  Which open interest cap, trading fee and oracle window make it unprofitable to manipulate perpetuals on a small token?
  Positions open at the oracle price without slippage, and the oracle reads a thin spot market.
seed: 20220918
paths: 96
scenario:
  horizon: 7d
  # At 12s and 64 paths, manipulation still pays at a cap of 4M USD and not at 2M USD. The providers' gain at 2M USD
  # is then too small to be significant.
  tick: 1m
  instances:
    token: {kind: merton-jump-market, spot: 17 USD}
    rollup: {kind: proof-of-stake-chain, market: token}
    spot: {kind: constant-product-venue, chain: rollup, market: token, liquidity: 40M USD, fee: 10 bps,
           arbitrageTiming: next-tick, liquiditySpeed: 0 /yr}
    oracle: {kind: twap-oracle, venue: spot, window: 1m}
    perpetuals: {kind: pool-perpetuals, chain: rollup, oracle: oracle, market: token, pool: 50M USD}
  stress:
    - {name: nudge, at: 1d, attack: twap-manipulation, target: oracle, perpetuals: perpetuals, targetMultiple: 1.01,
       collateral: 0 USD, budget: 30M USD, maxWait: 5d, holdTime: 0s}
uncertainties:
  token.drift: [800 %/yr]
  # The slower arbitrageurs are, the cheaper it is to hold the price.
  spot.refillTime: [5m]
sweep:
  perpetuals.openInterestCap: [500k USD, 1M USD, 2M USD, 4M USD]
  perpetuals.tradeFee: [20 bps, 30 bps, 45 bps]
  oracle.window: [15m, 30m]
current: {perpetuals.openInterestCap: 16M USD, perpetuals.tradeFee: 6 bps, oracle.window: 1m}
objectives:
  open-interest: maximise perpetuals.openInterest.mean
  rejected: {report: perpetuals.rejectedShare.mean}
limits:
  - perpetuals.manipulated.p95 < 10k USD
  # A longer window lags more, and the fee must cover what the pool then loses to arbitrage.
  - perpetuals.providerLoss.p75 < 0 %
labels:
  perpetuals.tradeFee: Trading fee
  oracle.window: Oracle window
  token.drift: Upward price trend
