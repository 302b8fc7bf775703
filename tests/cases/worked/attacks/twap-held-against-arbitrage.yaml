# Does an attacker raise a TWAP of ten minutes by 21 % to gain 8.4M USD, and what does that cost?
# In a pool of 10M USD, it pays 500k for tokens worth 454.5k. Arbitrageurs undo that in each of 50 blocks, so it loses
# 2.27M USD and succeeds. A budget of 1M does not last. In a pool of 100M, the cost of 22.7M exceeds the gain.
# ordinary: rich.success 1 1
# shortage: rich.cost 2050000 2500000
# shortage: poor.success 0 0
# shortage: deep.success 0 0
# shortage: deep.expectedCost 20500000 25000000
version: 1
campaign: twap-held-against-arbitrage
seed: 1
paths: 8
scenario:
  horizon: 30m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    rich-pool: {kind: constant-product-venue, market: eth, liquidity: 10M USD, fee: 0 bps, arbitrageTiming: next-tick,
                refillTime: 0s, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    rich-twap: {kind: twap-oracle, venue: rich-pool, window: 10m}
    poor-pool: {kind: constant-product-venue, market: eth, liquidity: 10M USD, fee: 0 bps, arbitrageTiming: next-tick,
                refillTime: 0s, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    poor-twap: {kind: twap-oracle, venue: poor-pool, window: 10m}
    deep-pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, arbitrageTiming: next-tick,
                refillTime: 0s, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    deep-twap: {kind: twap-oracle, venue: deep-pool, window: 10m}
  stress:
    - {name: rich, at: 2m, attack: twap-manipulation, target: rich-twap, sizing: fixed, targetMultiple: 1.21,
       holdTime: 0s, exposure: 20k tokens, collateral: 0 USD, repeat: false, budget: 50M USD}
    - {name: poor, at: 2m, attack: twap-manipulation, target: poor-twap, sizing: fixed, targetMultiple: 1.21,
       holdTime: 0s, exposure: 20k tokens, collateral: 0 USD, repeat: false, budget: 1M USD}
    - {name: deep, at: 2m, attack: twap-manipulation, target: deep-twap, sizing: fixed, targetMultiple: 1.21,
       holdTime: 0s, exposure: 20k tokens, collateral: 0 USD, repeat: false, budget: 500M USD}
