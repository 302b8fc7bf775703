# What does a challenge window of a week cost the users?
# Little's law: 50 USD/s waits 7 days at 5 %, for 60 days.
# ordinary: bridge.livenessCost 186411 310685
version: 1
campaign: week-in-transit
paths: 8
scenario:
  horizon: 60d
  tick: 4h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: optimistic-bridge, chain: ethereum, window: 7d, immutable: true, bugRate: 0 /yr, fraudRate: 0 /yr,
             griefRate: 0 /yr}
objectives:
  bridge-livenesscost: minimise bridge.livenessCost.mean
