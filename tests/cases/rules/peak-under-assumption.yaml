# At the listed hit of 50M USD, the gap peaks at about 48M, which is 38M above the reserve. It is repaid within two days.
version: 1
campaign: peak-under-assumption
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    fund:
      kind: rule
      every: 1h
      hit: 5M USD
      reserve: 10M USD
      repay: 40M USD/d
      exposure: 1B USD
      start: {gap: 0 USD}
      step:
        gap: max(gap + signal * hit * dt / 1h - repay * dt, 0)
      losses:
        loss: max(gap - reserve, 0)
  stress:
    - {at: 5h, for: 1h, shock: signal, rule: fund}
assumptions:
  fund.hit: [50M USD]
limits:
  - fund.loss.p95 < 1M USD
