# Expected: Open ChangeNotTested
# No demand reaches the proposed cap, so the scenario does not test it.
version: 1
campaign: open-interest-cap-unused
seed: 1
paths: 40
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 40 %/yr}
    feed: {kind: push-feed, market: eth}
    perps: {kind: pool-perpetuals, oracle: feed, market: eth, pool: 50M USD, volume: 30M USD/d,
      informedVolume: 0 USD/d}
  stress:
  - {name: rally, at: 1d, shock: price-jump, market: eth, size: +60 %, fall: 6h, recovery: 0s}
limits: [perps.providerLoss.p75 < 25 %]
current: {perps.openInterestCap: 10M USD}
presets:
  proposal: {perps.openInterestCap: 100B USD}
