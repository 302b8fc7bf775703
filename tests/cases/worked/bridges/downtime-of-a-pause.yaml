# How long is a paused bridge down?
# The pause lasts ten hours, and nothing else stops the bridge.
# shortage: bridge.downtime 27000 45000
version: 1
campaign: downtime-of-a-pause
paths: 8
scenario:
  horizon: 3d
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %}
  stress:
    - {at: 1d, shock: pause, target: bridge, for: 10h}
objectives:
  bridge-downtime: minimise bridge.downtime.mean
