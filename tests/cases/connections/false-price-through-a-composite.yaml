# The oracle names no lenders, and the lender reads it through a composite oracle. It lends its 30M of cash against
# about 12M of collateral all the same.
# status: Fail
# mean: l.badDebt 15000000 21000000
version: 1
campaign: false-price-through-a-composite
paths: 64
scenario:
  horizon: 12h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    l1: {kind: proof-of-stake-chain}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps, liquiditySpeed: 0 /yr}
    o: {kind: optimistic-oracle, chain: l1, market: eth, fraudRate: 0 /yr, griefRate: 0 /yr}
    c: {kind: composite-oracle, sources: [o], minSources: 1}
    l: {kind: cdp-lending, oracle: c, router: pool, debt: 10M USD, initialUtilisation: 25 %, cohorts: 2}
  stress:
    - {name: a, at: 1h, attack: challenge-censorship, target: o, budget: 50M USD, repeat: false, fixed: [at, claim, repeat]}
limits:
  - l.badDebt.p95 < 1M USD
