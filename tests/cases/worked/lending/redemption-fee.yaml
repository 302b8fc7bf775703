# How high does Liquity's base rate go when its coin falls to 0.95 USD?
# Redeeming the share x lifts the price to 0.95 * e^x and the fee to 0.5 % + x / 2. It pays until they add up to 1, at x
# = 3.07 %. The base rate is half of that.
# shortage: liquity.baseRate 0.013815 0.016885
version: 1
campaign: redemption-fee
paths: 8
scenario:
  horizon: 30m
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    liquity: {kind: liquity-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, coinVolatility: 0 %/yr, coinReversion: 0 /yr,
      poolRefill: 12 /yr}
  stress:
    - {at: 10m, shock: price-jump, market: liquity, size: -5 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise liquity.baseRate.mean
