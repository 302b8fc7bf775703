# The attacker must hold the price for the whole window, and the scenario ends first. The limit is met, but that proves
# nothing, so the status is open.
version: 1
campaign: too-late
seed: 1
paths: 64
scenario:
  horizon: 40m
  tick: 1m
  instances:
    token: {kind: gbm-market, spot: 1 USD}
    pool: {kind: constant-product-venue, market: token, liquidity: 600M USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 30m}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 20M USD, policy: top-up}
  stress:
    - {name: pump, at: 20m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD,
       collateral: 5M USD, targetMultiple: 2, holdTime: 0s, fixed: all}
uncertainties: {}
objectives:
  lag: maximise twap.lag.mean
limits:
  - pump.success.prob < 10 %
