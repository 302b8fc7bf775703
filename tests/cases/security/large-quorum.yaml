# Must fail.
# Bridges lost their quorum 4.6 times in 100 years, and large quorums no less often (docs/validation.md).
version: 1
campaign: large-quorum
seed: 1
paths: 128
scenario:
  horizon: 30d
  tick: 1d
  instances:
    bridge: {kind: multisig-bridge, tvl: 1B USD, signers: 20, threshold: 14, limit: none}
limits:
  - bridge.keyTheftRate.mean < 2 %/yr
