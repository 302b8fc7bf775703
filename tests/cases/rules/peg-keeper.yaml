# A keeper like crvUSD's mints up to its ceiling against USDC, which then loses 12 %. The loss is 12 % of the ceiling,
# and a higher ceiling leaves a lower premium.
version: 1
campaign: peg-keeper
paths: 80
scenario:
  horizon: 10h
  tick: 3m
  instances:
    usdc: {kind: peg-market, runSpeed: 0 /yr}
    crvusd: {kind: peg-market, supply: 150M token, runSpeed: 0 /yr, impactDepth: 5M USD}
    pool: {kind: stableswap-venue, market: crvusd, quoteMarket: usdc, liquidity: 40M USD, amplification: 500, fee: 1 bps}
    keeper:
      kind: rule
      every: 15m
      ceiling: 25M USD
      exposure: ceiling
      start: {debt: 0 USD}
      step:
        gap: pool.tvl * (1 - 2 * pool.imbalance)
        provided: if(gap > 0 and crvusd.price >= 1 USD, min(gap / 5, ceiling - debt), 0)
        withdrawn: if(gap < 0 and crvusd.price <= 1 USD, min(-gap / 5, debt), 0)
        debt: debt + provided - withdrawn
        premium: max(crvusd.price / 1 USD - 1, 0)
      measures: {premium: mean, debt: max}
      losses: {unbacked: "debt * max(1 - usdc.price / 1 USD, 0)"}
      drives:
        pool.sell: provided / 2 / 1 USD
        pool.buy: withdrawn / 2
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: usdc, size: -12 %, fall: 8h}
    - {name: demand, at: 10m, shock: price-jump, market: crvusd, size: +2 %, fall: 40m}
sweep: {keeper.ceiling: [0 USD, 5M USD, 25M USD]}
objectives:
  premium: {minimise: keeper.premium.mean}
limits:
  - keeper.unbacked.p95 < 1M USD
