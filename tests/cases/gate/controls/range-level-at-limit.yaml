# Must pass.
# The current value is 80 %, and the limit asks for at least 80 %, so it holds.
version: 1
campaign: fl
paths: 80
scenario:
  horizon: 2h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, signers: 12, threshold: 5}
sweep:
  bridge.availability: {from: 70 %, to: 100 %, steps: 4}
current: {bridge.availability: 80 %}
objectives: {d: minimise bridge.keyCost.mean}
limits:
  - bridge.availability >= 80 %
  - bridge.delayMax.p95 < 10d
  - bridge.annualLoss < 1B USD
