# With arbitrage within the tick, the attack is infeasible. Its limit is met, and the verdict explains why that proves
# nothing. With next-tick arbitrage, the attack succeeds on every path.
version: 1
campaign: timing
seed: 1
paths: 384
scenario:
  horizon: 90m
  tick: 12s
  instances:
    moo: {kind: gbm-market, spot: 1 USD}
    pool: {kind: constant-product-venue, market: moo, liquidity: 60k USD}
    twap: {kind: twap-oracle, venue: pool, window: 10m, breakLimit: none}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, policy: top-up}
  stress:
    - {name: pump, at: 30m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD,
       collateral: 5M USD, targetMultiple: 2, holdTime: 10m}
sweep:
  pool.arbitrageTiming: [within-tick, next-tick]
objectives:
  loss: minimise lender.attackBadDebt.mean
limits:
  - pump.success.prob < 1 %
