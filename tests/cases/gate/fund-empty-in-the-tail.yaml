# Expected: Open BufferExhausted
# The limit is on the 99th percentile of a fund's payments. On about 2 % of the paths the fund is empty, and users
# lose 285M. The VaR 95 of that loss is 0.
version: 1
campaign: fund-empty-in-the-tail
paths: 1024
scenario:
  horizon: 120d
  tick: 1d
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true}
    fund: {kind: insurance-fund, covered: [bridge], capital: 15M USD, limit: 100M USD}
limits: [fund.paid.p99 < 20M USD, bridge.annualLoss < 30M USD]
