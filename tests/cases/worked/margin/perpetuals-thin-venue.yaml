# How much is deleveraged after a gap of 20 % if the venue takes almost nothing?
# A long of 1,000 tokens is worth 1.6M USD and lacks 200k. Without a fund, all of it is closed against the short, whose
# profit covers the deficit. A fund of 50k stands behind a quarter, which leaves 1.2M. If two longs of 8M lack 1M each,
# a fund of 1.5M stands behind three quarters, which leaves 4M.
# shortage: unfunded.adlNotional 1568000 1632000
# shortage: unfunded.unpaidLoss 0 1
# shortage: small.adlNotional 1176000 1224000
# shortage: shared.adlNotional 3920000 4080000
version: 1
campaign: perpetuals-thin-venue
paths: 8
scenario:
  horizon: 70m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    unfunded-venue: {kind: constant-product-venue, market: eth, liquidity: 10k USD, turnover: 0 /yr,
                     liquiditySpeed: 0 /yr}
    unfunded: {kind: perpetual-margin, oracle: feed, router: unfunded-venue, positions: {file: one-long.csv}}
    small-venue: {kind: constant-product-venue, market: eth, liquidity: 10k USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    small: {kind: perpetual-margin, oracle: feed, router: small-venue, positions: {file: one-long.csv},
            initialInsuranceFund: 50k USD}
    shared-venue: {kind: constant-product-venue, market: eth, liquidity: 10k USD, turnover: 0 /yr,
                   liquiditySpeed: 0 /yr}
    shared: {kind: perpetual-margin, oracle: feed, router: shared-venue, positions: {file: two-longs.csv},
             initialInsuranceFund: 1.5M USD}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise unfunded.adlNotional.mean
