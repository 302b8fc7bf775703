# The control of slow-drain. Ten days cost 32.9M USD, which the reserve of 60M covers.
version: 1
campaign: slow-drain-ends
paths: 80
scenario:
  horizon: 3d
  tick: 10m
  instances:
    r:
      kind: rule
      every: 1h
      funding: 40 %/yr
      hedged: 3B USD
      reserve: 60M USD
      exposure: hedged
      start: {cost: 0 USD}
      step: {cost: "cost + signal * hedged * funding * dt"}
      losses: {unbacked: "max(cost - reserve, 0)"}
  stress:
    - {name: go, at: 1h, shock: signal, rule: r, for: 10d}
limits:
  - r.unbacked.p95 < 1M USD
