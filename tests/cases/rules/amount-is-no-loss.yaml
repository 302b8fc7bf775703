# The mean is 685k USD, from a fault that 80 paths rarely show. Only a loss has an exposure that allows for it.
version: 1
campaign: amount-is-no-loss
paths: 80
scenario:
  horizon: 1d
  tick: 1h
  instances:
    r:
      kind: rule
      every: 1h
      faults: 0.5 /yr
      hit: 500M USD
      measures: {lost: max}
      start: {lost: 0 USD}
      step: {lost: "lost + event(faults) * hit"}
limits:
  - r.lost.mean < 100k USD
