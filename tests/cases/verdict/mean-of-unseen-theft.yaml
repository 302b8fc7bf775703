# Expected: no pass. On 40,000 paths the mean is 885k USD (standard error 81k), 3.5 times the limit.
# The rates are stated, so that a theft stays too rare for these paths to show.
version: 1
campaign: mean-of-unseen-theft
seed: 2
paths: 384
scenario:
  horizon: 30d
  tick: 12h
  instances:
    bridge: {kind: multisig-bridge, signers: 5, threshold: 2, largestOrganisation: 1, keysPerOrganisation: 1, tvl: 300M
        USD, limit: none, keyCompromise: 0.2 /yr, keyRotation: 4 /yr, inflow: 4M USD/d, outflow: 4M USD/d,
        commonCause: 1 %/yr, bugRate: 0 /yr}
limits: [bridge.stolen.mean < 250k USD]
