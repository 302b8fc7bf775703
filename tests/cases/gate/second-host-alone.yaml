# Expected: Rejected CONTRADICTION
# The only host is named as the second.
version: 1
campaign: second-host-alone
seed: 1
paths: 256
scenario:
  horizon: 2d
  tick: 1h
  instances:
    h: {kind: shared-host, takeoverRate: 5 /yr}
    s: {kind: multisig-bridge, tvl: 1B USD, immutable: true, secondHost: h}
  stress:
    - {at: 1h, shock: host-takeover, host: h}
limits:
  - s.stolen.p95 < 30M USD
