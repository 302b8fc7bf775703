# What does a fall of 19 % cost the providers of pools of 10M USD?
# The pool of a hybrid exchange pays 500k USD for tokens that are now worth 450k. It loses 50k and earns 5 bps of 450k,
# or 225 USD.
# A range of 5 % either side ends up all in tokens, worth 0.81 * (5M + 5.13M) = 8.2M USD. To recentre, providers swap
# half of them at a cost of 1 %: 41k USD.
# shortage: exchange.ammLvr 48000 52000
# shortage: exchange.ammFees 200 260
# shortage: ranged.recentreSpent 37000 45000
version: 1
campaign: pools-after-a-jump
seed: 1
paths: 8
scenario:
  horizon: 30m
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    exchange: {kind: hybrid-venue, market: eth, liquidity: 10M USD, ammCapital: 100 %, turnover: 0 /yr}
    ranged: {kind: concentrated-liquidity-venue, market: eth, liquidity: 10M USD, range: 0.05, tailShare: 0 %,
             recentreAt: 0.1, recentreCost: 1 %, recentreGas: 0 gas, turnover: 0 /yr, liquiditySpeed: 0 /yr}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -19 %, fall: 0s, recovery: 0s}
