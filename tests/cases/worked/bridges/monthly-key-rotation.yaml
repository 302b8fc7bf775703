# What does frequent rotation cost in 30 days, at 50k USD for each organisation?
# 8 organisations of 8 keys rotate monthly.
# shortage: bridge.runningCost 295890 493151
version: 1
campaign: monthly-key-rotation
paths: 8
scenario:
  horizon: 30d
  tick: 4h
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %, signers: 64, threshold: 40, keysPerOrganisation: 8, largestOrganisation: 8,
             keyRotation: 12 /yr}
objectives:
  bridge-runningcost: minimise bridge.runningCost.mean
