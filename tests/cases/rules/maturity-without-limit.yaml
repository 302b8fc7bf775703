# On day 5, 80M USD are due and 30M are there. The certain loss of 50M has no limit.
version: 1
campaign: maturity-without-limit
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    fund:
      kind: rule
      every: 1h
      owed: 80M USD
      cash: 30M USD
      maturity: 5d
      exposure: owed
      start: {time: 0s}
      step:
        time: time + dt
        cover: cash / owed
      measures: {cover: min}
      losses:
        loss: if(time >= maturity, max(owed - cash, 0), 0)
limits:
  - fund.cover.p5 > 0.3
