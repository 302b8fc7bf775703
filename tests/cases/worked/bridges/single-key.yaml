# How likely is a theft within a year if one key suffices?
# The key is breached twice a year, so the probability is 1 - exp(-2) = 86.5 %.
# shortage: bridge.isExploited 0.648499 1
version: 1
campaign: single-key
paths: 64
scenario:
  horizon: 365d
  tick: 1d
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 2 /yr,
             availability: 100 %, signers: 1, threshold: 1}
objectives:
  bridge-isexploited: minimise bridge.isExploited.mean
