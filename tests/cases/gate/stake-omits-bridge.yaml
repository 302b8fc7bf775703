# Expected: Rejected CONTRADICTION
# The value that the validators secure leaves out the bridge.
version: 1
campaign: stake-omits-bridge
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    eth: {kind: merton-jump-market}
    v: {kind: validator-stake, market: eth, securedValue: 100M USD}
    l: {kind: light-client-bridge, tvl: 50B USD, stake: v, immutable: true}
  stress:
    - {at: 1h, attack: validator-bribery, target: v, budget: 40B USD, fixed: all}
limits:
  - l.stolen.p95 < 30M USD
