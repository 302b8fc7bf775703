# How many tokens wait for redemption after a day at a discount of 6 %?
# The discount is 5 points above what holders tolerate, so they leave at 60 % a day: 100M * (1 - e^-0.6) = 45.1M. The
# issuer redeems 10M, so 35.1M of the remaining 90M wait.
# shortage: coin.queue 33696000 36504000
# shortage: coin.run 0.3744 0.4056
# shortage: coin.depegTime 83808 88992
version: 1
campaign: redemption-queue
paths: 8
scenario:
  horizon: 25h
  tick: 20m
  instances:
    coin: {kind: peg-market, supply: 100M token, pegVolatility: 0 %/yr, pegReversion: 0 /yr, runImpact: 0,
      sellShare: 0 %, redemptionCapacity: 0.1 /d}
  stress:
    - {at: 1h, shock: price-jump, market: coin, size: -6 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise coin.queue.mean
