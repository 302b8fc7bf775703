# What premium does a vault collect in a run as long as its options, and does a crash at expiry ruin it?
# It holds one auction, in which puts on 10M USD fetch 97 % of 4.572 %, or 443.5k. Ether halves just before they expire.
# A second vault has sold three times as many, and owes 15M out of 11.3M.
# shortage: vault.premium 440000 447000
# shortage: levered.isRuined 1 1
version: 1
campaign: vault-for-one-tenor
paths: 8
scenario:
  horizon: 30d
  tick: 12h
  stressTick: 12h
  instances:
    eth: {kind: gbm-market, volatility: 20 %/yr}
    feed: {kind: push-feed, market: eth, nodes: 1, nodeAvailability: 100 %, nodeBias: 0, nodeNoise: 0}
    surface: {kind: volatility-surface, market: eth, premium: 300 %, curvature: 0, fallResponse: 0 /yr}
    vault: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 0 %}
    levered: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
              tenor: 30d, rollTime: 0s, leverage: 3, failedAuctionShare: 0 %}
  stress:
    - {at: 708h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise vault.premium.mean
