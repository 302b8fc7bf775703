# How wrong and how old is a feed that is paused from minute 50 to 170, if the price falls by 20 % at minute 60?
# The error is ln(1 / 0.8) = 0.223 for 111 of 360 minutes, or 0.069 on average. The report of minute 0 is replaced after
# 171 minutes, and the feed is out of service for the last 121. An oracle that builds on the feed is as old.
# Pushes follow at minutes 170, 230, 290 and 350. Each burns 300k gas at 20 gwei and 2000 USD, which is 12 USD. The host
# charges a quarter of 400 USD.
# A feed that never resumes is wrong for 300 minutes: 0.186 on average. One that may move by 10 % an hour is held back
# for 0.223 / ln 1.1 = 2.34 hours.
# shortage: feed.lag 0.066 0.071
# shortage: feed.lagMax 0.22 0.226
# shortage: feed.pushes 3.9 4.1
# shortage: feed.age 10100 10400
# shortage: feed.staleTime 7100 7400
# shortage: feed.pushCost 43 56
# shortage: feed.hostingCost 99 101
# shortage: rate.age 10100 10400
# shortage: composite.age 10100 10400
# shortage: dead.lag 0.183 0.189
# shortage: limited.frozenTime 8200 8650
version: 1
campaign: feed-paused-in-a-crash
seed: 1
paths: 8
scenario:
  horizon: 6h
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    cloud: {kind: shared-host, fee: 400 USD/d, outageRate: 0 /yr, takeoverRate: 0 /yr}
    feed: {kind: push-feed, market: eth, chain: ethereum, host: cloud, staleAge: 2h}
    rate: {kind: exchange-rate-oracle, market: eth, underlying: feed}
    composite: {kind: composite-oracle, market: eth, sources: [feed, rate]}
    dead: {kind: push-feed, market: eth}
    limited: {kind: push-feed, market: eth, maxHourlyChange: 10 %}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
    - {name: feed-pause, at: 50m, shock: pause, target: feed, for: 2h}
    - {name: dead-pause, at: 50m, shock: pause, target: dead, for: 1d}
