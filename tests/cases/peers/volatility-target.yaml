# The initial weight is 30 / 40: the target divided by the volatility of the market.
# expect: fund.tokenWeight 0.72 0.78
version: 1
campaign: volatility-target
seed: 1
paths: 8
scenario:
  horizon: 1h
  tick: 10m
  instances:
    btc: {kind: gbm-market, volatility: 40 %/yr}
    feed: {kind: push-feed, market: btc}
    pool: {kind: constant-product-venue, market: btc, liquidity: 10B USD, fee: 5 bps, turnover: 0 /yr,
      liquiditySpeed: 0 /yr}
    fund: {kind: balanced-portfolio, oracle: feed, router: pool, targetVolatility: 30 %/yr}
objectives: {checked: minimise fund.tokenWeight.mean}
