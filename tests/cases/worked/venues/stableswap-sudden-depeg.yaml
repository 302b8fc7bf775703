# What do the providers of a stableswap pool of 10M USD lose if the coin drops to 0.90 USD at once?
# On Curve's invariant with A = 100, arbitrageurs bring 4.041M coins, now worth 3.637M USD, and take 3.958M USD. The
# pool loses 321k USD, which is 3.2 % of the deposits and 3.4 % of the 9.5M that holding would have left.
# shortage: pool.lpReturn -0.0345 -0.031
# shortage: pool.lossVersusRebalancing 312000 330000
# shortage: pool.impermanentLoss 0.032 0.035
version: 1
campaign: stableswap-sudden-depeg
seed: 1
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  instances:
    coin: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    pool: {kind: stableswap-venue, market: coin, liquidity: 10M USD, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
  stress:
    - {at: 10m, shock: price-jump, market: coin, size: -10 %, fall: 0s, recovery: 0s}
