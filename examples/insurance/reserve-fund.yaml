# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: reserve-fund
description: >-
  How large a reserve does a hedged stablecoin need? Funding turns sharply negative, and the issuer closes its hedges.
  The reserve pays the slippage and the funding until they are closed. Holders bear the rest, which breaks the peg.
paths: 128
scenario:
  horizon: 4d
  tick: 10m
  instances:
    coin: {kind: peg-market, supply: 4.8B token, redemptionCapacity: 1 /d}
    fund:
      kind: rule
      every: 10m
      reserve: 25M USD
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
      losses:
        unbacked: max(cost - reserve, 0)
      drives:
        coin.reserveLoss: unbacked / supply
  stress:
    - {name: unwind, at: 1h, shock: signal, rule: fund}
sweep:
  fund.reserve: [25M USD, 35M USD, 45M USD, 55M USD, 65M USD]
current: {fund.reserve: 25M USD}
uncertainties:
  fund.unwindTime: [48h]
labels:
  fund.reserve: Reserve
objectives:
  cost: {report: fund.cost.mean}
limits:
  - fund.unbacked.p95 < 1M USD
  - fund.left.p5 > 10M USD
