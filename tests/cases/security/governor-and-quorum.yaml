# Must fail.
# Each signer applies the governor locally, and a quorum can override it (Wormhole whitepaper 0007). All 1B USD is lost.
# The high commonCause makes the loss of the quorum almost certain.
version: 1
campaign: governor-and-quorum
seed: 1
paths: 128
scenario:
  horizon: 5d
  tick: 2h
  instances:
    bridge: {kind: multisig-bridge, tvl: 1B USD, signers: 19, threshold: 13, limit: governor, dailyLimit: 10M USD,
      commonCause: 500 /yr}
limits:
  - bridge.stolen.p95 < 30M USD
