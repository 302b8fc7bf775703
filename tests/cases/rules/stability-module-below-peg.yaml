# With the own coin at 0.983, minting pays only below 0.981. The module has frozen by then.
version: 1
campaign: stability-module
paths: 80
scenario:
  horizon: 12h
  tick: 2m
  instances:
    usdc: {kind: peg-market, runSpeed: 0 /yr}
    feed: {kind: push-feed, market: usdc, heartbeat: 24h, deviation: 0.25 %}
    gho: {kind: peg-market, spot: 0.983 USD, par: 0.983 USD, supply: 35M token, runSpeed: 0 /yr}
    pool: {kind: stableswap-venue, market: gho, liquidity: 20M USD}
    gsm:
      kind: rule
      every: 1m
      cap: 3.5M USD
      fee: 0.2 %
      freezeBelow: 0.99 USD
      reopenAbove: 0.995 USD
      keeperDelay: 1m
      fillTime: 10m
      exposure: cap
      start: {held: 0 USD, alarm: 0 s, frozen: 0}
      step:
        alarm: if(feed.price < freezeBelow, alarm + dt, 0)
        frozen: (frozen or alarm > keeperDelay) and feed.price < reopenAbove
        pays: pool.spot * (1 - fee) > usdc.price
        minted: if(pays and not frozen, (cap - held) * (1 - exp(-dt / fillTime)), 0)
        held: held + minted
      measures: {held: final}
      losses:
        shortfall: held * max(1 - fee - usdc.price / 1 USD, 0)
      drives:
        pool.sell: minted / 1 USD
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: usdc, size: -12 %, fall: 8h}
current: {gsm.cap: 3.5M USD}
objectives:
  held: {report: gsm.held.mean}
limits:
  - gsm.shortfall.p95 < 100k USD
