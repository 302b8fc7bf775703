# Which yield does a pool of principal tokens imply when the market's rises from 10 % to 15 %?
# Arbitrageurs take the pool to 15 %, which is below its maximum.
# ordinary: venue.impliedYield 0.1125 0.1875
version: 1
campaign: principal-pool-follows-the-yield
seed: 1
paths: 8
scenario:
  horizon: 3d
  tick: 10m
  instances:
    pt: {kind: principal-token-market, yieldVolatility: 0 %/yr, jumpIntensity: 0 /yr, slashIntensity: 0 /yr}
    venue: {kind: principal-token-venue, market: pt, turnover: 0 /yr}
  stress:
    - {at: 1h, shock: rate-jump, market: pt, rise: 5 %/yr, halfLife: 14d}
