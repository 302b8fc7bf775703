# What is a pool of 50M USD of principal tokens and their asset worth after 90 calm days?
# Both sides earn 10 % a year: 50M * exp(0.1 * 90 / 365) = 51.25M USD.
# ordinary: pool.tvl 51100000 51400000
version: 1
campaign: principal-pool-accrues
seed: 1
paths: 8
scenario:
  horizon: 90d
  tick: 1d
  instances:
    pt: {kind: principal-token-market, yieldVolatility: 0 %/yr, jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
    pool: {kind: principal-token-venue, market: pt, liquidity: 50M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
