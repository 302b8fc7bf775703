# Expected: Fail LimitExceeded
# Emptying the insurance fund does not lower the risk, and the limit is breached.
# The price gaps. In a gradual fall, an exchange without a fund deleverages accounts before they owe much.
version: 1
campaign: insurance-fund-emptied
seed: 1
paths: 24
scenario:
  horizon: 90m
  tick: 30s
  stressTick: 10s
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    book: {kind: aggregator-venue, market: eth, depthAt2Percent: 2M USD}
    feed: {kind: push-feed, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 200M USD, leverage: 2.5, cohorts: 8,
      marginMode: cross}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -25 %, fall: 0s, recovery: 0s}
limits: [perps.badDebt.p75 < 1M USD]
current: {perps.initialInsuranceFund: 5M USD}
presets:
  proposal: {perps.initialInsuranceFund: 0 USD}
