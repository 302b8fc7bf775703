# Must fail.
# An upgrade replaces the code that holds the limit, so all 300M USD is lost (by reasoning).
# The high commonCause makes the loss of the quorum almost certain.
version: 1
campaign: upgrade-removes-limit
seed: 1
paths: 128
scenario:
  horizon: 5d
  tick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2500 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    validators: {kind: validator-stake, market: eth}
    owner: {kind: security-council, signers: 5, threshold: 3, upgradeDelay: 0s, commonCause: 500 /yr}
    bridge: {kind: light-client-bridge, chain: ethereum, stake: validators, council: owner, tvl: 300M USD,
      limit: token-bucket, bucketCapacity: 20M USD, bucketRate: 10M USD/d}
limits:
  - bridge.stolen.p95 < 100M USD
