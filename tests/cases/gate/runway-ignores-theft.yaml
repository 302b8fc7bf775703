# Expected: Open RouteNotLimited
# One key takes the whole treasury, and its runway with it.
version: 1
campaign: runway-ignores-theft
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    safe: {kind: council-treasury, value: 100M USD, signers: 1, threshold: 1}
limits: [safe.runway.p5 > 365d]
