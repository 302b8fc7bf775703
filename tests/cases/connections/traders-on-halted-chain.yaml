# The traders name a chain that is halted for four of six hours. At most 8.3M, and half an hour of waiting orders, can
# be traded.
# status: Fail
version: 1
campaign: traders-on-halted-chain
paths: 64
scenario:
  horizon: 6h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    l1: {kind: proof-of-stake-chain, referenceBaseFee: 100 gwei, demandDeviation: 0, volatilityCoupling: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps}
    r: {kind: optimal-router, venues: [pool]}
    u: {kind: order-flow, market: eth, router: r, chain: l1, volume: 100M USD/d, volumeElasticity: 0}
  stress:
    - {at: 1h, shock: chain-halt, chain: l1, for: 4h}
limits:
  - u.traded.p5 > 20M USD
