# How likely is a theft within a year?
# Bugs are exploited 0.2 times a year, so the probability is 1 - exp(-0.2) = 18.1 %.
# ordinary: bridge.isExploited 0.135952 0.226587
version: 1
campaign: bugs-in-a-year
paths: 512
scenario:
  horizon: 365d
  tick: 5d
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0.2 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %}
objectives:
  bridge-isexploited: minimise bridge.isExploited.mean
