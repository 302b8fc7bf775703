# How much liquidity arrives in 12 hours over a bridge with a bucket of 1M USD and a refill of 60 USD a second?
# Levelling needs 40M. The bridge releases its 1M at once, and 2.6M more in 12 hours. The last half hour of that is
# still on its way, so about 3.5M arrives. The queue is longest once nearly all 40M has been sent, within six hours.
# By then, the bridge has released 1M to 2.3M.
# shortage: mover.deposited 3300000 3600000
# shortage: bridge.queue 37000000 39000000
version: 1
campaign: levelling-over-limited-bridge
paths: 8
scenario:
  horizon: 12h
  tick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    deep: {kind: constant-product-venue, market: eth, liquidity: 90M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    thin: {kind: constant-product-venue, market: eth, liquidity: 10M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %, outflow: 0 USD/s, limit: token-bucket, bucketCapacity: 1M USD, bucketRate: 60 USD/s}
    mover: {kind: liquidity-rebalancer, venues: [deep, thin], bridge: bridge, target: equal}
objectives:
  answer: maximise mover.deposited.mean
