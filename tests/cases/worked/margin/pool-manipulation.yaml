# What does the pool pay to an attacker who raises its oracle by 5 % once?
# The attacker opens the 4M USD that the cap allows, and closes them 5 % higher. It takes 200k, less 8k of fees.
# ordinary: perps.manipulated 172800 211200
version: 1
campaign: pool-manipulation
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
            tradeFee: 10 bps, openInterestCap: 4M USD}
  stress:
    - {at: 10m, attack: twap-manipulation, target: feed, perpetuals: perps, targetMultiple: 1.05, sizing: fixed,
       collateral: 0 USD, holdTime: 0s, repeat: false}
objectives:
  answer: minimise perps.manipulated.mean
