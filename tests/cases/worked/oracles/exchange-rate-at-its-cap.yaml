# Which exchange rate does a capped oracle use on day 30, after the reported rate has jumped?
# The snapshot of 0.9994 is then 37 days old. Growth of 9.68 % a year allows 1.0092.
# shortage: rate.cappedRate 1.009 1.0095
version: 1
campaign: exchange-rate-at-its-cap
seed: 1
paths: 8
scenario:
  horizon: 30d
  tick: 4h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    st: {kind: peg-market, underlying: eth, spot: 2000 USD, par: 2000 USD}
    rate: {kind: exchange-rate-oracle, market: st, underlying: feed, maxRateGrowth: 9.68 %/yr, rateGrowth: 3 %/yr}
  stress:
    - {at: 1d, shock: exchange-rate-jump, oracle: rate}
