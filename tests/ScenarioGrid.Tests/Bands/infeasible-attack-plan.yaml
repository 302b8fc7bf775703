# This pool has no arbitrage, so the attacker's plan must count fees only. The attack starts and succeeds on every path.
version: 1
campaign: noarb
seed: 1
paths: 64
scenario:
  horizon: 90m
  tick: 1m
  instances:
    moo: {kind: gbm-market, spot: 1 USD}
    pool: {kind: constant-product-venue, market: moo, liquidity: 60k USD, arbitrage: false, turnover: 0 /yr}
    twap: {kind: twap-oracle, venue: pool, window: 10m, breakLimit: none}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, policy: top-up}
  stress:
    - {name: pump, at: 30m, attack: twap-manipulation, target: twap, lending: lender, budget: 300k USD,
       collateral: 230k USD, targetMultiple: 10, holdTime: 10m}
limits:
  - pump.success.prob < 1 %
