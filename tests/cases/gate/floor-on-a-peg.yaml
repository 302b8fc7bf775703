# Expected: Open RouteNotLimited
# One of three keys empties the bridge, and the peg falls to 0, against a floor of 0.98. No limit accepts the annual
# loss.
version: 1
campaign: floor-on-a-peg
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 3, threshold: 1}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token}
limits:
  - tok.pegRatio.p5 > 0.98
