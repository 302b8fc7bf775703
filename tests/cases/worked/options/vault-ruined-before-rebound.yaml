# What does a vault lose if a crash takes it below its margin and the price then recovers?
# It sells puts on twice its capital for 8.87 % of that capital. Ether falls by 48 %, so the puts are worth 96 %. Equity
# of 12.9 % is below the margin of 20 % * 2 * 0.52. Buying the puts back costs 3 % of their value, which leaves 10 %.
# The rebound comes too late.
# shortage: vault.lost 0.89 0.91
# shortage: vault.isRuined 1 1
version: 1
campaign: vault-ruined-before-rebound
paths: 32
scenario:
  horizon: 2d
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 20 %/yr}
    feed: {kind: push-feed, market: eth, nodes: 1, nodeAvailability: 100 %, nodeBias: 0, nodeNoise: 0}
    surface: {kind: volatility-surface, market: eth, premium: 300 %, curvature: 0, fallResponse: 0 /yr}
    vault: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 2, failedAuctionShare: 0 %, maintenanceMargin: 20 %}
  stress:
    - {at: 6h, shock: price-jump, market: eth, size: -48 %, fall: 0s, recovery: 0s}
    - {name: rebound, at: 1d, shock: price-jump, market: eth, size: +92 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise vault.lost.mean
