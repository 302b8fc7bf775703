# What does the pool pay to an attacker who raises its oracle by 5 % once?
# The cap is 4M USD, but the pool can back only 1M. The attacker closes that 5 % higher, and takes 50k less 2k of fees.
# shortage: perps.manipulated 43200 52800
version: 1
campaign: pool-manipulation-small-pool
paths: 8
scenario:
  horizon: 30m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    venue: {kind: constant-product-venue, market: eth, liquidity: 1M USD, fee: 1 bps, arbitrageTiming: next-tick,
            turnover: 0 /yr}
    feed: {kind: twap-oracle, venue: venue, window: 2m}
    perps: {kind: pool-perpetuals, oracle: feed, market: eth, volume: 0 USD/d, informedVolume: 0 USD/d,
            tradeFee: 10 bps, openInterestCap: 4M USD, pool: 2M USD, reserveFactor: 50 %}
  stress:
    - {at: 10m, attack: twap-manipulation, target: feed, perpetuals: perps, targetMultiple: 1.05, sizing: fixed,
       collateral: 0 USD, holdTime: 0s, repeat: false}
objectives:
  answer: minimise perps.manipulated.mean
