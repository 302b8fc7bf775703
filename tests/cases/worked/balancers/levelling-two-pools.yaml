# What does it cost to level pools of 100M and 20M USD?
# Moving 40M at 5 bps costs 20k. Each dollar travels for 3 of the 48 hours, so 2.5M is in transit on average.
# If only a tenth of a pool may leave per day, 100M * (1 - exp(-0.2)) = 18.1M leaves, for 9,060. The last 1M is only
# half way on average, so 17.6M * 3 / 48 = 1.1M is in transit.
# ordinary: mover.movingCost 19600 20400
# ordinary: mover.inFlight 2350000 2700000
# shortage: slow.movingCost 8800 9300
# shortage: slow.inFlight 1030000 1190000
version: 1
campaign: levelling-two-pools
paths: 8
scenario:
  horizon: 2d
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    deep: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    large: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, turnover: 0 /yr,
            liquiditySpeed: 0 /yr}
    small: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 0 bps, turnover: 0 /yr,
            liquiditySpeed: 0 /yr}
    mover: {kind: liquidity-rebalancer, venues: [deep, thin], target: equal, band: 0 %, delay: 3h}
    slow: {kind: liquidity-rebalancer, venues: [large, small], target: equal, band: 0 %, delay: 3h,
           outflowRate: 0.1 /d}
objectives:
  answer: minimise mover.movingCost.mean
