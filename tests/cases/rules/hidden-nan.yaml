# The equity turns negative, so its logarithm is NaN. A comparison must not turn that into no loss.
version: 1
campaign: hidden-nan
paths: 80
scenario:
  horizon: 12h
  tick: 10m
  instances:
    usdc: {kind: peg-market, runSpeed: 0 /yr, pegReversion: 4000 /yr}
    r:
      kind: rule
      every: 1m
      assets: 100M USD
      debt: 80M USD
      exposure: debt
      losses: {loss: "if(ln((assets * usdc.price / 1 USD - debt) / debt) < -3, debt * 10 %, 0)"}
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: usdc, size: -40 %, fall: 0s}
limits:
  - r.loss.p95 < 1M USD
