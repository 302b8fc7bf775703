# yaml-language-server: $schema=../scenariogrid.schema.json
#
# Lenders price a principal token at a discount to its underlying asset. A capped linear discount protects borrowers
# from liquidation when rates jump, because the token pays its face value at maturity. But while the market price is far
# below the oracle price, liquidations are unprofitable, so the lender takes the loss if the underlying asset also
# falls. An oracle that follows the pool keeps liquidations profitable, provided that the pool is deep enough.
version: 1
campaign: principal-tokens
description: >-
  How much can be lent against a principal token when rates jump, and which oracle should price it? The oracle uses a
  linear discount of at most 15 % a year, or the pool's average yield over three hours or over a week. In the stress
  cases, yields rise by 40 percentage points instead of 30, or the underlying asset loses 20 % in five days.
seed: 20240412
paths: 128
scenario:
  horizon: 45d
  tick: 3h
  instances:
    asset: {kind: peg-market, pegVolatility: 1 %/yr, runSpeed: 0 /yr}  # The depeg does not start a run.
    # The pool is the only market, so sales there move the yield permanently.
    pt: {kind: principal-token-market, underlying: asset, maturity: 180d, yield: 12 %/yr, feedback: 1,
         dailyVolume: 5M USD}
    ether: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: ether}
    pool: {kind: principal-token-venue, chain: ethereum, market: pt, liquidity: 40M USD, maxYield: 80 %/yr,
           liquiditySpeed: 0 /yr}
    of-hours: {kind: twap-oracle, chain: ethereum, venue: pool, window: 3h}
    of-a-week: {kind: twap-oracle, chain: ethereum, venue: pool, window: 7d, cadence: 3h}
    linear: {kind: discount-oracle, feed: of-a-week, market: pt, maxYield: 15 %/yr}
    prompt: {kind: discount-oracle, feed: of-hours, market: pt, discount: compound, maxYield: 500 %/yr}
    weekly: {kind: discount-oracle, feed: of-a-week, market: pt, discount: compound, maxYield: 500 %/yr}
    # A question about the long run: borrowers keep their health factors under every threshold.
    lender: {kind: cdp-lending, chain: ethereum, oracle: linear, router: pool, debt: 100M USD, ratioHigh: 1.5,
             ratioDecay: 4, cohorts: 16, positionSize: 200k USD, borrowGap: 2 %, liquidationBonus: 4 %,
             borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {name: rates, at: 10d, shock: rate-jump, market: pt, rise: 30 %/yr, riseTime: 2d, halfLife: 14d}
    - {name: depeg, at: 20d, shock: price-jump, market: asset, size: -20 %, fall: 5d, severity: 0}
sweep:
  lender.liquidationThreshold: [70 %, 75 %, 80 %, 85 %, 90 %]
  lender.oracle: [linear, prompt, weekly]
  pool.liquidity: [20M USD, 60M USD, 180M USD]
uncertainties:
  rates.rise: [40 %/yr]
  depeg.severity: [1]
current: {lender.liquidationThreshold: 90 %, lender.oracle: linear, pool.liquidity: 20M USD}
objectives:
  ltv: maximise lender.capitalEfficiency.mean
  # The incentives for 20M USD of liquidity cost as much as one point of loan-to-value earns (assumed).
  liquidity: {minimise: pool.tvl.mean, worth: 1 point per 20M USD}
  loss: {report: lender.badDebt.es95}
limits:
  - lender.badDebt.p95 < 2M USD
change:
  lender.liquidationThreshold: {step: 5 points}
labels:
  lender.oracle: Oracle
  pool.liquidity: Pool liquidity
