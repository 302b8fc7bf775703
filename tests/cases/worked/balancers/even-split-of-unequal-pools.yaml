# What does it cost to split 100k USD a block evenly between pools of 30M and 10M USD, for 50 blocks?
# A sale of q into a reserve of R loses q^2 / (R + q). The halves lose 166 and 495 USD. The best split acts as one
# reserve of 20M and loses 498 USD. The difference is 164 USD a block, or 8180 USD.
# ordinary: router.regretLoss 7700 8700
version: 1
campaign: even-split-of-unequal-pools
seed: 1
paths: 8
scenario:
  horizon: 15m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    deep: {kind: constant-product-venue, market: eth, liquidity: 30M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 10M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, venues: [deep, thin], policy: uniform, slippageLimit: 100 %,
             userSlippageLimit: 100 %}
    seller: {kind: treasury, router: router, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, ownTokens: 5M USD,
             saleShare: 100 %, saleTime: 10m}
