# An attacker buys enough stake to corrupt a chain, and robs a bridge that trusts its validators.
# Weaker: stake.slashedShare=10 %
version: 1
campaign: staking
paths: 16
scenario:
  horizon: 20d
  tick: 6h
  stressTick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100B USD}
    stake: {kind: validator-stake, market: eth, initialStake: 1M tokens, securedValue: 5B USD, slashedShare: 100 %,
      unbondingTime: 7d, attackRate: 0 /yr}
    bridge: {kind: light-client-bridge, stake: stake, tvl: 300M USD, limit: token-bucket, bucketCapacity: 50M USD,
      bucketRate: 1 USD/s, immutable: true}
  stress:
    - {name: buyer, at: 1d, attack: validator-bribery, target: stake, venue: pool, source: bought, budget: 20B USD,
        dailyVolume: 2M tokens, fixed: all}
limits:
  - stake.stolen.p50 < 10M USD
  - bridge.stolen.p50 < 10M USD
  - buyer.victimLoss.p50 < 10M USD
  - bridge.annualLoss < 1B USD
