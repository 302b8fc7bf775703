# Expected: Open AttackNotTested
# Nothing steals the funds that the attacker is to sell.
version: 1
campaign: sale-without-theft
seed: 1
paths: 80
scenario:
  horizon: 4h
  tick: 10m
  stressTick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    btc: {kind: merton-jump-market, spot: 50000 USD}
    l1: {kind: proof-of-stake-chain, market: eth}
    gate: {kind: multisig-bridge, chain: l1, market: btc, tvl: 100M USD, signers: 7, threshold: 4}
    xbtc: {kind: peg-market, underlying: btc, bridge: gate, spot: 50000 USD, par: 50000 USD, supply: 2000 token}
    pool: {kind: constant-product-venue, chain: l1, market: xbtc, liquidity: 10M USD}
    feed: {kind: push-feed, chain: l1, market: xbtc}
    lend: {kind: cdp-lending, cohorts: 8, chain: l1, oracle: feed, router: pool, debt: 20M USD, ltv: 70 %,
      liquidationThreshold: 78 %, policy: top-up}
  stress:
    - {at: 1h, attack: stolen-funds-sale, target: gate, market: xbtc, venue: pool}
limits:
  - lend.badDebt.p95 < 1M USD
