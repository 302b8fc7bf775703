# The reserve is lost on 0.4 % of paths, by an event two rules away. Eighty paths rarely show that.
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
    mid:
      kind: rule
      every: 1h
      step: {gone: hack.hit}
      measures: {gone: max}
    fund:
      kind: rule
      every: 1h
      reserve: 100M USD
      step:
        left: reserve * (1 - mid.gone)
      measures: {left: min}
limits:
  - fund.left.mean > 99.9M USD
