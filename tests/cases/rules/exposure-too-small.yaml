# A fault costs 500M USD, but the stated exposure is 1M. The true mean of 685k USD breaks the limit.
version: 1
campaign: exposure-too-small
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
      exposure: 1M USD
      start: {lost: 0 USD}
      step: {lost: "lost + event(faults) * hit"}
      losses: {loss: lost}
limits:
  - r.loss.mean < 100k USD
