# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: fat-tails
description: >-
  Is an insurance fund of 2M USD, which suffices for lognormal prices, large enough when prices jump, and what is the
  smallest fund that is? Every stress case has the variance of the base case, but a third of it comes from 3, 12 or 48
  jumps a year. During the simulated month the chain halts for 12 hours, which stops liquidations, and market makers
  leave the venues.
seed: 19760101
paths: 768
scenario:
  horizon: 30d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 75 %/yr}
    rare-jumps: {kind: merton-jump-market, spot: 3000 USD, volatility: 60 %/yr, jumpIntensity: 3 /yr, jumpMean: -0.1,
                 jumpVolatility: 0.24}
    jumps: {kind: merton-jump-market, spot: 3000 USD, volatility: 60 %/yr, jumpIntensity: 12 /yr, jumpMean: -0.05,
            jumpVolatility: 0.12}
    many-jumps: {kind: merton-jump-market, spot: 3000 USD, volatility: 60 %/yr, jumpIntensity: 48 /yr,
                 jumpMean: -0.025, jumpVolatility: 0.06}
    rollup: {kind: proof-of-stake-chain, market: eth}
    venues: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 20B USD, fee: 5 bps,
             liquiditySpeed: 0 /yr}
    feed: {kind: push-feed, chain: rollup, market: eth}
    surface: {kind: volatility-surface, market: eth}
    exchange: {kind: portfolio-margin, chain: rollup, oracle: feed, surface: surface, router: venues, expiries: 2,
               strikes: 6, riskInterval: 6h, makerInterval: 1h}
    # A cross-check: this reserve is sized for a lognormal price, and jumps breach it more often.
    desk: {kind: tail-reserve, market: eth}
  stress:
    - {at: 15d, shock: chain-halt, chain: rollup, for: 12h}
    - {at: 15d, shock: liquidity-flight, venue: venues, fraction: 60 %, for: 12h, recovery: 1d}
sweep:
  exchange.initialInsuranceFund: [2M USD, 10M USD, 25M USD, 50M USD, 100M USD, 200M USD]
uncertainties:
  eth: [rare-jumps, jumps, many-jumps]
current: {exchange.initialInsuranceFund: 2M USD}
labels:
  exchange.initialInsuranceFund: Insurance fund
assumptions:
  venues.refillTime: [5m]
objectives:
  capital: minimise exchange.capitalPerNotional.mean
  loss: {report: exchange.socialisedLoss.mean}
limits:
  - exchange.socialisedLoss.prob < 2 %
  # The desk's reserve is there for comparison. The limit accepts that it falls short.
  - desk.uncovered.p95 < 26M USD
