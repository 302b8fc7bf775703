# Must fail.
# No outflow limit is stated, so none exists. Ronin lost 624M USD in March 2022 (DefiLlama).
# The high commonCause makes the loss of the quorum almost certain.
version: 1
campaign: unstated-limit
seed: 1
paths: 128
scenario:
  horizon: 5d
  tick: 2h
  instances:
    bridge: {kind: multisig-bridge, tvl: 624M USD, signers: 9, threshold: 5, commonCause: 500 /yr}
limits:
  - bridge.stolen.p95 < 30M USD
