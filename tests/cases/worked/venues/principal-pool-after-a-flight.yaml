# What is left in a pool of 50M USD if 60 % is withdrawn, and the yield then jumps from 10 % to 30 %?
# The remaining 20M USD are 10.25M tokens and as many dollars. Along Pendle's curve, arbitrageurs sell until tokens are
# 90 % of the pool: 19.15M tokens at 0.8625 USD and 2.13M USD, or 18.64M USD.
# shortage: pool.tvl 18300000 19100000
version: 1
campaign: principal-pool-after-a-flight
seed: 1
paths: 8
scenario:
  horizon: 12h
  tick: 10m
  instances:
    pt: {kind: principal-token-market, yieldVolatility: 0 %/yr, jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
    pool: {kind: principal-token-venue, market: pt, liquidity: 50M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
  stress:
    - {at: 1h, shock: liquidity-flight, venue: pool, fraction: 60 %, halfLife: 0s, recovery: 0s}
    - {at: 2h, shock: rate-jump, market: pt, rise: 20 %/yr, riseTime: 0s, halfLife: 0s}
