# The fund pays at most 5M USD of its 100M, whatever is stolen.
version: 1
campaign: insurer-limits-its-payout
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 1, threshold: 1}
    fund: {kind: insurance-fund, covered: [bridge], capital: 100M USD, limit: 5M USD}
limits: [fund.funds.p5 > 50M USD, bridge.annualLoss < 58M USD]
