# Who pays if the price gaps by 60 % at an exchange that holds almost only perpetuals?
# Each side of 100M USD posts 10 % and a buffer of a fifth, or 12M. The longs lose 60M, so 48M are missing, give or take
# 1M for options and discounts. A fund of 80M pays it all. A fund of 20M leaves the rest to the winners, under either
# rule. Capital is 24M and the fund.
# ordinary: large.badDebt 47000000 49000000
# ordinary: large.socialisedLoss 0 1
# ordinary: large.capitalPerNotional 1.03 1.05
# shortage: small.badDebt 47000000 49000000
# shortage: small.socialisedLoss 27000000 29000000
# shortage: small.insuranceDraw 19600000 20400000
# shortage: small.capitalPerNotional 0.43 0.45
# shortage: deleveraging.adlLoss 27000000 29000000
# shortage: deleveraging.insuranceDraw 19600000 20400000
# shortage: paused.badDebt 47000000 49000000
# shortage: paused.socialisedLoss 27000000 29000000
version: 1
campaign: portfolio-gap
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr}
    large: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
            bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, priceRange: 10 %, optionShare: 1 %,
            buffer: 20 %, initialInsuranceFund: 80M USD}
    small: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
            bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, priceRange: 10 %, optionShare: 1 %,
            buffer: 20 %, initialInsuranceFund: 20M USD}
    deleveraging: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD,
                   levels: 1, bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, priceRange: 10 %,
                   optionShare: 1 %, buffer: 20 %, initialInsuranceFund: 20M USD, shortfall: deleveraged}
    paused: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
             bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, priceRange: 10 %, optionShare: 1 %,
             buffer: 20 %, initialInsuranceFund: 20M USD}
  stress:
    - {name: paused-pause, at: 5m, shock: pause, target: paused, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -60 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise large.badDebt.mean
