# What does the rotation of keys cost in 30 days?
# 19 organisations rotate twice a year at 50k.
# ordinary: bridge.runningCost 117123 195205
version: 1
campaign: key-rotation
paths: 8
scenario:
  horizon: 30d
  tick: 4h
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %}
objectives:
  bridge-runningcost: minimise bridge.runningCost.mean
