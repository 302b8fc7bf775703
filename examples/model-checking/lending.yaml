version: 1
model: lending
description: >-
  Can a loan's debt ever exceed the value of its collateral when the oracle lags the price? With G = 1, the price moves
  only after the oracle has caught up and any unhealthy loan has been liquidated.
constants: {P: 4, C: 3, D: 6, LN: 1, LD: 2, TN: 3, TD: 4, G: 0}
variables:
  price: 1..P = P
  oracle: 1..P = P
  collateral: 0..C
  debt: 0..D
define:
  liquidatable: debt > 0 and debt * TD > TN * collateral * oracle
  fresh: G = 0 or oracle = price
  settled: fresh and (G = 0 or not liquidatable)
actions:
  price-rises: price < P and settled -> price = price + 1
  price-falls: price > 1 and settled -> price = price - 1
  oracle-follows: oracle != price -> oracle = price
  deposit: fresh and collateral < C -> collateral = collateral + 1
  withdraw: fresh and collateral > 0 and debt * LD <= LN * (collateral - 1) * oracle -> collateral = collateral - 1
  borrow: fresh and debt < D and (debt + 1) * LD <= LN * collateral * oracle -> debt = debt + 1
  repay: debt > 0 -> debt = debt - 1
  liquidate: liquidatable -> collateral = 0, debt = 0
invariants:
  covered: debt <= collateral * price
# Replays a counterexample as a campaign to estimate its cost. The steps are 30 minutes apart.
replay:
  step: 30m
  actions:
    price-falls: {shock: price-jump, market: eth, size: -25 %, fall: 10m}
  campaign:
    version: 1
    campaign: lending-replayed
    paths: 64
    scenario:
      horizon: 1d
      tick: 1m
      instances:
        eth: {kind: gbm-market, volatility: 20 %/yr}
        ethereum: {kind: proof-of-stake-chain, market: eth}
        pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 100M USD}
        feed: {kind: push-feed, chain: ethereum, market: eth, deviation: 10 %}
        vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 50M USD, liquidationThreshold: 75 %,
                 initialInsuranceFund: 1M USD}
    limits: [vaults.badDebt.p90 < 1M USD]
