# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: surface-audit
description: >-
  How often should market makers update their volatility surface, and with how much smile? Each update costs gas.
  Between updates, an arbitrageur who knows the true price process trades against mispriced quotes.
seed: 19730501
paths: 192
scenario:
  horizon: 14d
  tick: 30m
  instances:
    # The price process is a premise, because the smile below is fitted to it. Change both together.
    eth: {kind: bates-market, spot: 3000 USD, initialVariance: 64 %/yr, varianceMean: 70 %/yr, meanReversion: 3 /yr,
          volatilityOfVariance: 150 %/yr, leverage: -0.3, jumpIntensity: 6 /yr, jumpMean: -0.05, jumpVolatility: 0.08}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, airgap: 3.5d}
    # There is no volatility risk premium, so the arbitrageur's profit comes from pricing errors alone.
    # The skew and decay match this price process. Their defaults are fitted to real quotes, and would misprice it.
    # So would a further response to falls, in which this market's own variance already rises. The shock lasts one day.
    quotes: {kind: volatility-surface, market: eth, chain: ethereum, premium: 0 %, skew: -0.37, decay: 0.09,
             fallResponse: 0 /yr, shockTime: 1d, publicationGas: 400k gas}
    # Every trade uses a current signed spot price. Only the surface can be stale.
    taker: {kind: volatility-arbitrageur, market: eth, surface: quotes, oracle: eth, chain: rollup, interval: 30m,
            depth: 1M USD/d, tenor: 7d, fee: 3 bps}
  stress:
    - {at: 7d, shock: volatility, market: eth, multiple: 1.8, for: 1d}
    - {at: 7d, shock: chain-halt, chain: ethereum, for: 2h}
measures:
  cost: taker.makersLoss + quotes.gasPaid
sweep:
  quotes.interval: [30m, 1h, 3h, 1d]
  quotes.curvature: [0, 0.65, 1.2]
uncertainties:
  volatility.multiple: [2.5]
  taker.depth: [3M USD/d]
current: {quotes.interval: 1d, quotes.curvature: 0}
objectives:
  cost: minimise cost.mean
  tail: {report: cost.es95}
limits:
  - cost.p75 < 130k USD
labels:
  quotes.interval: Update interval
  quotes.curvature: Curvature of the smile
