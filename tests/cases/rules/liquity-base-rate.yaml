# The base rate of Liquity's TroveManager. An invented redeemer takes 1M USD in each step while the discount exceeds the
# fee. In the contract's integer arithmetic, the base rate peaks at 2.4987277129 %, and the fees are 1,207,038.297 USD.
version: 1
campaign: liquity-base-rate
paths: 80
scenario:
  horizon: 1d
  tick: 10m
  instances:
    lusd: {kind: peg-market, supply: 500M token, pegVolatility: 0 %/yr, pegReversion: 0 /yr, runSpeed: 0 /yr}
    troves:
      kind: rule
      every: 10m
      beta: 2
      minuteDecay: 0.999037758833783
      floor: 0.5 %
      lot: 1M USD
      start: {baseRate: 0 %, supply: 500M USD, redeemed: 0 USD, fees: 0 USD}
      step:
        decayed: baseRate * pow(minuteDecay, dt / 1m)
        after: min(decayed + lot / supply / beta, 1)
        amount: if(1 - lusd.price / 1 USD > floor + after, lot, 0)
        baseRate: if(amount > 0, after, decayed)
        fees: fees + amount * min(floor + baseRate, 1)
        supply: supply - amount
        redeemed: redeemed + amount
      measures: {baseRate: max, redeemed: final, fees: final}
  stress:
    - {at: 1h, shock: price-jump, market: lusd, size: -3 %}
objectives:
  redeemed: {report: troves.redeemed.mean}
  fees: {report: troves.fees.mean}
limits:
  - troves.baseRate.p95 < 5 %
