# Expected: Open BufferExhausted
# A limit on one insured lender does not cover what the fund owes to another.
version: 1
campaign: lenders
paths: 32
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    exit: {kind: optimal-router, market: eth, venues: [pool]}
    lending: {kind: cdp-lending, oracle: feed, router: exit, debt: 60M USD, borrowCap: 62M USD, keeperCapital: 50M USD,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
    other: {kind: cdp-lending, oracle: feed, router: exit, debt: 10k USD, cohorts: 8, policy: top-up}
    fund: {kind: insurance-fund, covered: [lending, other], capital: 100k USD}
  stress:
    - {name: crash, at: 4m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits: [fund.paid.p75 < 200k USD, other.badDebt.mean < 100k USD]
