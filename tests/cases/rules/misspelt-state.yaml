# The step sets costs instead of cost, so the loss would stay at 0.
version: 1
campaign: misspelt-state
paths: 80
scenario:
  horizon: 12h
  tick: 10m
  instances:
    r:
      kind: rule
      every: 1m
      flow: 100M USD/d
      reserve: 10M USD
      exposure: 100M USD
      start: {cost: 0 USD}
      step: {costs: "cost + signal * flow * dt"}
      losses: {unbacked: "max(cost - reserve, 0)"}
  stress:
    - {name: go, at: 1h, shock: signal, rule: r}
limits:
  - r.unbacked.p95 < 1M USD
