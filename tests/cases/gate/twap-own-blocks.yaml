# Expected: Fail LimitExceeded
# One block at 1.02^150 = 19.5 times the price moves the 30-minute TWAP by 2 %. With 8M USD a side, the round trip
# costs 100,835 USD if fees leave the pool, and 37,260 USD if they stay in it. The position gains 140,000 USD, so a
# rational attacker acts.
version: 1
campaign: twap
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 1h
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 16M USD, fee: 30 bps, arbitrageTiming: next-tick, refillTime: 12s}
    twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
  stress:
    - {name: atk, at: 10m, attack: twap-manipulation, target: twap, budget: 500M USD, regime: proposer-control, proposerShare: 100 %, holdTime: 12s, targetMultiple: 1.02, sizing: fixed, rational: true, repeat: false, exposure: 3500 token, collateral: 0 USD, fixed: [at, holdTime, targetMultiple, sizing, repeat, usesRegime, bundled, maxWait, unwindImpact]}
objectives: {p: {report: atk.profit.mean}}
limits: [atk.success.prob < 10 %, atk.victimLoss.p95 < 10k USD]
