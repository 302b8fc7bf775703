# What does an attacker spend if ETH halves, the oracle stays at 2,000 USD, and the lender has only 3M USD left?
# Each token costs 1,000 and borrows 1,500. The attacker needs 2,000 tokens, spends 2M and gains 1M.
# shortage: attack.cost 1940000 2060000
# shortage: attack.profit 970000 1030000
# shortage: attack.victimLoss 970000 1030000
version: 1
campaign: stale-price-with-little-cash
paths: 8
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    stale: {kind: fixed-price-oracle, market: eth}
    aave: {kind: cdp-lending, oracle: stale, router: eth-pool, policy: passive, debt: 3M USD, initialUtilisation: 50 %,
      ltv: 75 %, cohorts: 4}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {name: attack, at: 20m, attack: stale-price-borrow, lending: aave, venue: eth-pool, budget: 500k USD}
objectives:
  answer: minimise attack.cost.mean
