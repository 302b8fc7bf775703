# How far does a fund stray from its target if it cannot trade after ether halves?
# Its weight stays near a third instead of a half. The tracking error is a sixth of the volatility of 20 %, or 3.33 %.
# It makes no trades and pays nothing.
# shortage: fund.trackingError 0.031 0.0355
# shortage: fund.trades 0 0
# shortage: fund.tradingCost 0 0
version: 1
campaign: rebalancing-shut-out
paths: 32
scenario:
  horizon: 30d
  tick: 4h
  instances:
    eth: {kind: gbm-market, volatility: 20 %/yr}
    chain: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, tipFloor: 0 gwei, tipMedian: 0 gwei}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    fund: {kind: balanced-portfolio, oracle: eth, router: dex, value: 10M USD, weight: 50 %, chain: chain}
  stress:
    - {at: 8h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {at: 0s, shock: pause, target: dex, for: 100d}
objectives:
  answer: minimise fund.trackingError.mean
