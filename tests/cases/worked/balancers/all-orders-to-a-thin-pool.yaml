# What does it cost to send 100k USD a block to a pool of 4M USD and ignore one of 36M, in ticks of ten blocks?
# A sale of q into a reserve of R loses q^2 / (R + q), here 4762 USD. The best split acts as one reserve of 20M and
# loses 498 USD. The difference is 4.3 % of the proceeds, and 426k USD in 100 blocks.
# shortage: router.regretLoss 400000 450000
# shortage: router.regret 0.04 0.046
# shortage: router.slippage 0.045 0.05
# shortage: router.cost.thin 450000 500000
version: 1
campaign: all-orders-to-a-thin-pool
seed: 1
paths: 8
scenario:
  horizon: 30m
  tick: 2m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    deep: {kind: constant-product-venue, market: eth, liquidity: 36M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 4M USD, fee: 0 bps, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    router: {kind: optimal-router, venues: [thin, deep], policy: single, slippageLimit: 100 %, userSlippageLimit: 100 %}
    seller: {kind: treasury, router: router, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, ownTokens: 10M USD,
             saleShare: 100 %, saleTime: 20m}
