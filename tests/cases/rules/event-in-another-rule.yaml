# The reserve is lost on 0.4 % of paths, by an event in another rule. Eighty paths rarely show that.
version: 1
campaign: event-in-another-rule
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    hack:
      kind: rule
      every: 1h
      rate: 0.5 /yr
      start: {hit: 0}
      step:
        hit: max(hit, event(rate))
      measures: {hit: max}
    fund:
      kind: rule
      every: 1h
      reserve: 100M USD
      step:
        left: reserve * (1 - hack.hit)
      measures: {left: min}
limits:
  - fund.left.mean > 99.9M USD
