# What does it cost to hedge puts on 10M USD of ether?
# A 30-day put at the money has a delta of -0.4714 at a volatility of 50 %, so the hedger sells 4.714M. A fee of 0.3 %
# is 14,140.
# A pool of 50M a side pays 50M * 4.714 / 54.714 = 4.308M, which costs 406k.
# ordinary: hedger.tradingCost 13700 14600
# shortage: thin.tradingCost 390000 422000
version: 1
campaign: first-delta-hedge
paths: 8
scenario:
  horizon: 10m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 50 %/yr}
    feed: {kind: push-feed, market: eth, nodes: 1, nodeAvailability: 100 %, nodeBias: 0, nodeNoise: 0, deviation: 0 %}
    surface: {kind: volatility-surface, market: eth, premium: 0 %, curvature: 0, fallResponse: 0 /yr}
    vault: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 0 %}
    other: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 0 %}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    hedger: {kind: delta-hedger, book: vault, router: dex, rule: threshold, width: 20 %, interval: 1m}
    thin: {kind: delta-hedger, book: other, router: pool, rule: threshold, width: 20 %, interval: 1m}
objectives:
  answer: minimise hedger.tradingCost.mean
