# Morpho's AdaptiveCurveIrm, with the compounding of Morpho Blue. 15M of 100M USD are withdrawn for three days.
# In the contract's integer arithmetic, the rate peaks at 10.4254431 % a year, and the interest is 80,438.456 USD.
version: 1
campaign: adaptive-curve
paths: 80
scenario:
  horizon: 5d
  tick: 1h
  instances:
    irm:
      kind: rule
      every: 1h
      target: 90 %
      steepness: 4
      speed: 50 /yr
      initial: 4 %/yr
      minRate: 0.1 %/yr
      maxRate: 200 %/yr
      supplied: 100M USD
      withdrawal: 15M USD
      start: {rateAtTarget: initial, debt: 80M USD, interest: 0 USD}
      step:
        u: min(debt / (supplied + interest - signal * withdrawal), 1)
        err: (u - target) / if(u > target, 1 - target, target)
        mid: clamp(rateAtTarget * exp(speed * err * dt / 2), minRate, maxRate)
        end: clamp(rateAtTarget * exp(speed * err * dt), minRate, maxRate)
        rate: (if(err < 0, 1 - 1 / steepness, steepness - 1) * err + 1) * (rateAtTarget + 2 * mid + end) / 4
        rateAtTarget: end
        x: rate * dt
        accrued: debt * (x + x * x / 2 + pow(x, 3) / 6)
        debt: debt + accrued
        interest: interest + accrued
      measures: {rate: max, rateAtTarget: final, interest: final, u: max}
  stress:
    - {at: 1d, for: 3d, shock: signal, rule: irm}
objectives:
  rateAtTarget: {report: irm.rateAtTarget.mean}
  interest: {report: irm.interest.mean}
limits:
  - irm.rate.p95 < 20 %/yr
