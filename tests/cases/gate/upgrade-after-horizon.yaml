# Expected: Open CauseNotLimited
# The theft is limited only in the case without stolen keys. In the other case, a hostile upgrade takes 300M after the
# horizon.
version: 1
campaign: upgrade-after-horizon
paths: 96
scenario:
  horizon: 8h
  tick: 10m
  stressTick: 10m
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 12h, reactionTime: 3d, missProbability: 1 %}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, outflow: 1M USD/d, limit: token-bucket,
      bucketCapacity: 20M USD, bucketRate: 500 USD/s}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: owner}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 10, for: 4h}
  cases: {busy-day: [rush], theft: [keys]}
limits:
  - bridge.stolen.p95 in busy-day < 1M USD
  - bridge.runningCost.p95 in theft < 1M USD
  - bridge.annualLoss < 30M USD
