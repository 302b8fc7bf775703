# Unwinding 3B USD in a day costs 3B * 0.75 % + 3B * 180 % * 0.5 / 365 = 29.897M USD. A reserve of 55.9M covers it.
version: 1
campaign: reserve
paths: 80
scenario:
  horizon: 3d
  tick: 10m
  instances:
    usde: {kind: peg-market, supply: 4.8B token, redemptionCapacity: 1 /d}
    fund:
      kind: rule
      every: 10m
      reserve: 60.9M USD
      supply: 4.8B USD
      hedged: 3B USD
      funding: 180 %/yr
      slippage: 0.75 %
      unwindTime: 24h
      exposure: hedged
      start: {open: hedged, cost: 0 USD}
      step:
        closed: if(signal, min(open, hedged * dt / unwindTime), 0)
        cost: cost + closed * slippage + if(signal, (open - closed / 2) * funding * dt, 0)
        open: open - closed
        left: max(reserve - cost, 0)
      measures: {cost: final, left: min}
      losses: {unbacked: "max(cost - reserve, 0)"}
      drives: {usde.reserveLoss: unbacked / supply}
  stress:
    - {name: unwind, at: 1h, shock: signal, rule: fund}
current: {fund.reserve: 60.9M USD}
presets:
  proposal: {fund.reserve: 55.9M USD}
objectives:
  cost: {report: fund.cost.mean}
  peg: {report: usde.pegRatio.p5}
limits:
  - fund.unbacked.p95 < 1M USD
  - fund.left.p5 > 10M USD
