# How often can a proposer of 90 % of the blocks move a TWAP of one minute, if it has one chance?
# It must keep arbitrageurs out for five blocks in a row, which has a probability of 0.9^5 = 59 %, or 53 % if it also
# needs the block of its purchase.
# shortage: push.success 0.48 0.65
version: 1
campaign: twap-held-by-a-proposer
seed: 1
paths: 512
scenario:
  horizon: 6m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    push-pool: {kind: constant-product-venue, market: eth, liquidity: 10M USD, fee: 0 bps, arbitrageTiming: next-tick,
                refillTime: 0s, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    push-twap: {kind: twap-oracle, venue: push-pool, window: 1m}
  stress:
    - {name: push, at: 2m, attack: twap-manipulation, target: push-twap, sizing: fixed, targetMultiple: 1.21,
       holdTime: 0s, exposure: 20k tokens, collateral: 0 USD, repeat: false, regime: proposer-control,
       proposerShare: 90 %}
