# A swap costs 120k gas * 100 gwei * 2000 USD = 24 USD. Even at a mean size of 10k USD, 25M of trades cost 60k in gas,
# above the limit of 20k.
# status: Fail
version: 1
campaign: traders-pay-no-gas
paths: 64
scenario:
  horizon: 6h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    l1: {kind: proof-of-stake-chain, referenceBaseFee: 100 gwei, demandDeviation: 0, volatilityCoupling: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps, chain: l1}
    r: {kind: optimal-router, venues: [pool], chain: l1}
    u: {kind: order-flow, market: eth, router: r, chain: l1, volume: 100M USD/d, volumeElasticity: 0}
limits:
  - u.cost.p95 < 20k USD
