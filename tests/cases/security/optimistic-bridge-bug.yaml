# Must fail.
# Bugs strike about 1 % of systems a year (docs/validation.md), as at Nomad. 190M * 1 % * 30 / 365 is 156k USD.
version: 1
campaign: optimistic-bridge-bug
seed: 1
paths: 128
scenario:
  horizon: 30d
  tick: 6h
  instances:
    ethereum: {kind: proof-of-stake-chain}
    bridge: {kind: optimistic-bridge, chain: ethereum, tvl: 190M USD, window: 12h, limit: none}
limits:
  - bridge.expectedLoss.mean < 30k USD
