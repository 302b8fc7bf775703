# Three claims of 10M USD fall into one daily step. They exceed the reserve of 15M by 15M.
version: 1
campaign: signals-within-one-step
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    fund:
      kind: rule
      every: 1d
      claim: 10M USD
      reserve: 15M USD
      exposure: 100M USD
      start: {paid: 0 USD}
      step:
        paid: paid + signal * claim
      losses:
        loss: clamp(paid - reserve, 0, 100M USD)
  stress:
    - {name: c2, at: 2h, for: 1h, shock: signal, rule: fund}
    - {name: c8, at: 8h, for: 1h, shock: signal, rule: fund}
    - {name: c14, at: 14h, for: 1h, shock: signal, rule: fund}
limits:
  - fund.loss.p95 < 1M USD
