# On 8 % of paths, 50M USD are lost on day 10. With this seed, the 95th percentile of 128 paths is still 0.
version: 1
campaign: a20-rare-later
seed: 4
paths: 128
scenario:
  horizon: 3d
  tick: 1h
  instances:
    fund:
      kind: rule
      every: 1h
      wait: 10d
      chance: 8 %
      size: 50M USD
      exposure: size
      start: {age: 0s, fails: uniform() < chance}
      step:
        age: age + if(signal, dt, 0)
      losses:
        loss: if(age > wait and fails, size, 0)
  stress:
    - {at: 1h, shock: signal, rule: fund}
limits:
  - fund.loss.p95 < 1M USD
