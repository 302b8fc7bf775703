# How much liquidity is in transit if the bridge takes a day?
# Levelling pools of 100M and 20M USD moves 40M. Each dollar waits for a challenge window of 24 hours and for up to an
# hour of finality and handling. Over four days, 10M to 10.4M is in transit on average.
# shortage: mover.inFlight 9800000 10600000
# shortage: mover.movingCost 19600 20400
version: 1
campaign: levelling-over-slow-bridge
paths: 8
scenario:
  horizon: 4d
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    chain: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, tipFloor: 0 gwei, tipMedian: 0 gwei}
    bridge: {kind: optimistic-bridge, chain: chain, window: 24h}
    deep: {kind: constant-product-venue, market: eth, liquidity: 100M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 20M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    mover: {kind: liquidity-rebalancer, venues: [deep, thin], bridge: bridge, target: equal, band: 0 %}
objectives:
  answer: minimise mover.inFlight.mean
