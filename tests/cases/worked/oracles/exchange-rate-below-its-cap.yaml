# Which exchange rate does a capped oracle use after 30 calm days?
# Growth of 3 % a year stays below the cap, and gives 1.0025.
# ordinary: rate.cappedRate 1.0023 1.0026
version: 1
campaign: exchange-rate-below-its-cap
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
