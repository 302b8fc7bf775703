# Eight hours are 2,400 steps of 12 s, and each loses 100k USD, although the tick is an hour.
version: 1
campaign: amount-per-step
paths: 80
scenario:
  horizon: 12h
  tick: 1h
  stressTick: 1h
  instances:
    r:
      kind: rule
      every: 12s
      attempt: 100k USD
      exposure: 1B USD
      start: {lost: 0 USD}
      step: {lost: "lost + signal * attempt"}
      losses: {loss: lost}
  stress:
    - {name: go, at: 1h, shock: signal, rule: r, for: 8h}
limits:
  - r.loss.p95 < 100M USD
