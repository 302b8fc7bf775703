# A campaign that couples a built-in market to the component and the shock of the test plug-in.
version: 1
campaign: reserve
seed: 7
paths: 64
scenario:
  horizon: 1d
  tick: 1h
  instances:
    eth: {kind: merton-jump-market}
    fund: {kind: reserve-fund, market: eth}
  stress:
    - {shock: exposure-surge, fund: fund, at: 12h}
sweep:
  fund.reserve: [100k USD, 200M USD]
uncertainties: {}
objectives:
  efficiency: minimise fund.carryingCost.mean
  robustness: minimise fund.shortfall.mean
