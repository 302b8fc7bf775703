# What does a gamma hedge cost if the desk quotes less than the hedger wants?
# The hedger wants options on 10M USD. Its chosen contract is quoted for 1M and is not replenished, so the rest waits.
# A 30-day option at the money is worth 5.7 % of that at a volatility of 50 %. The hedger pays 2 % more and a fee of
# 3 bps: 1M * (0.00114 + 0.0003) = 1,440.
# shortage: hedger.optionCost 1350 1525
# shortage: desk.traded 975000 1025000
version: 1
campaign: gamma-hedge-small-quotes
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 50 %/yr}
    feed: {kind: push-feed, market: eth, nodes: 1, nodeAvailability: 100 %, nodeBias: 0, nodeNoise: 0, deviation: 0 %}
    surface: {kind: volatility-surface, market: eth, premium: 0 %, curvature: 0, fallResponse: 0 /yr}
    vault: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 0 %}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    desk: {kind: option-market-maker, market: eth, surface: surface, expiries: 1, strikes: 2, strikeSpacing: 0,
           tenor: 30d, spread: 2 %, quoteSize: 1M USD, refillTime: 365d}
    hedger: {kind: option-hedger, book: vault, desk: desk, router: dex, hedgeRatio: 100 %, optionInterval: 1h}
objectives:
  answer: minimise hedger.optionCost.mean
