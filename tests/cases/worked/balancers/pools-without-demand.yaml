# What does a rebalancer that follows demand spend before there is any?
# Nothing. It has no reason to prefer one pool to the other.
# ordinary: mover.movingCost 0 0
version: 1
campaign: pools-without-demand
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    deep: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    mover: {kind: liquidity-rebalancer, venues: [deep, thin], target: demand}
objectives:
  answer: minimise mover.movingCost.mean
