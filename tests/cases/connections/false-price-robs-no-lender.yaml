# The attack makes the oracle accept three times the price. The lender lends its 30M of cash against about 12M of
# collateral. A limit of 1M on its bad debt must not pass.
# status: Fail
version: 1
campaign: false-price-robs-no-lender
paths: 64
scenario:
  horizon: 12h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    l1: {kind: proof-of-stake-chain}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps, liquiditySpeed: 0 /yr}
    o: {kind: optimistic-oracle, chain: l1, market: eth, lenders: [l], fraudRate: 0 /yr, griefRate: 0 /yr}
    l: {kind: cdp-lending, oracle: o, router: pool, debt: 10M USD, initialUtilisation: 25 %, cohorts: 2}
  stress:
    - {name: a, at: 1h, attack: challenge-censorship, target: o, budget: 50M USD, repeat: false, fixed: [at, claim, repeat]}
limits:
  - l.badDebt.p95 < 1M USD
