# What do a host and provers cost, and how long do withdrawals wait while the host is down?
# The only host is down for six hours, and so is the bridge. Finality adds 960 s. The fee of 300 USD a day is due for
# both days. The light client alone uses two provers at 12 USD a day each.
# shortage: bridge.delayMax 22110 23010
# shortage: bridge.downtime 21170 22030
# shortage: bridge.hostingCost 588 612
# shortage: light.proofCost 47.04 48.96
version: 1
campaign: host-outage
paths: 8
scenario:
  horizon: 2d
  tick: 1h
  stressTick: 1h
  instances:
    cloud: {kind: shared-host, outageRate: 0 /yr, takeoverRate: 0 /yr, fee: 300 USD/d}
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, host: cloud}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    provers: {kind: prover-fleet, provers: 2, breakRate: 0 /yr}
    light: {kind: light-client-bridge, stake: stake, prover: provers, bugRate: 0 /yr}
  stress:
    - {at: 12h, shock: pause, target: cloud, for: 6h}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
