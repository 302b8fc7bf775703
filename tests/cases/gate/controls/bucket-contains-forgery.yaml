# The bucket bounds what a forged header takes.
version: 1
campaign: staking
paths: 32
scenario:
  horizon: 10d
  tick: 6h
  stressTick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100B USD}
    stake: {kind: validator-stake, market: eth, initialStake: 1M tokens, securedValue: 5B USD, slashedShare: 100 %,
      unbondingTime: 7d, attackRate: 0 /yr}
    bridge: {kind: light-client-bridge, stake: stake, tvl: 300M USD, limit: token-bucket, bucketCapacity: 5M USD,
      bucketRate: 20 USD/s, immutable: true}
  stress:
    - {name: buyer, at: 1d, attack: validator-bribery, target: stake, venue: pool, source: bought, budget: 20B USD,
        dailyVolume: 2M tokens, fixed: all}
limits: [bridge.stolen.p75 < 10M USD, stake.stolen.p75 < 6.2B USD, stake.leaked.p75 < 17M USD, bridge.annualLoss < 63k USD, stake.pricedLoss < 6.2B USD]
