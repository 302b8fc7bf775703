# The reserve is lost on 0.4 % of paths, so its mean is 99.6M USD. Eighty paths rarely show that.
version: 1
campaign: threshold-on-noise
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    fund:
      kind: rule
      every: 1d
      reserve: 100M USD
      start: {left: reserve}
      step:
        left: if(normal() > 3, 0, left)
      measures: {left: min}
limits:
  - fund.left.mean > 99.9M USD
