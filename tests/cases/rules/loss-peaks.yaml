# The shortfall peaks near 6M USD and returns to 0, so the result is open.
version: 1
campaign: loss-peaks
paths: 80
scenario:
  horizon: 12h
  tick: 10m
  instances:
    usdc: {kind: peg-market, runSpeed: 0 /yr, pegReversion: 4000 /yr}
    r:
      kind: rule
      every: 1m
      held: 50M USD
      exposure: held
      losses: {shortfall: "held * max(0.998 - usdc.price / 1 USD, 0)"}
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: usdc, size: -12 %, fall: 0s, recovery: 30m}
limits:
  - r.shortfall.p95 < 1M USD
