# How wrong is a feed if the price falls by 20 % half an hour before a chain resumes from a halt of two hours?
# No other transactions have queued, and the report lands a minute or two after the restart. So an error of 0.223 lasts
# for about 32 of 300 minutes.
# shortage: feed.lag 0.022 0.027
# shortage: feed.pushes 1 1
version: 1
campaign: feed-after-a-chain-halt
seed: 1
paths: 8
scenario:
  horizon: 5h
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, backlogLife: 1s}
    feed: {kind: push-feed, market: eth, chain: ethereum, heartbeat: 1d}
  stress:
    - {at: 150m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
    - {at: 1h, shock: chain-halt, chain: ethereum, for: 2h}
