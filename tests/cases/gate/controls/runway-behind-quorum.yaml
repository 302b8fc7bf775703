# Nine of twelve keys are rarely stolen together.
version: 1
campaign: runway-behind-quorum
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    safe: {kind: council-treasury, value: 100M USD, signers: 12, threshold: 9}
limits: [safe.runway.p5 > 365d, safe.annualLoss < 1.3M USD]
