# One key takes 300M USD, of which the fund pays all but 0.5M.
version: 1
campaign: insured-theft-covered
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 1, threshold: 1, immutable: true}
    fund: {kind: insurance-fund, covered: [bridge], capital: 299.5M USD}
limits: [fund.unpaid.p95 < 1M USD, bridge.annualLoss < 58M USD]
