# An exchange and a lender, each with 128 rows and six price factors. bench/perpetuals.sh supplies the files.
version: 1
campaign: perpetuals
seed: 1
paths: 256
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    btc: {kind: merton-jump-market, spot: 40000 USD}
    link: {kind: merton-jump-market, spot: 12 USD}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD}
    usdc: {kind: peg-market}
    dai: {kind: peg-market}
    sol: {kind: merton-jump-market, spot: 90 USD}
    hype: {kind: merton-jump-market, spot: 30 USD}
    paxg: {kind: merton-jump-market, spot: 5000 USD}
    eth-feed: {kind: push-feed, market: eth}
    eth-pool: {kind: constant-product-venue, market: eth, liquidity: 700M USD}
    btc-feed: {kind: push-feed, market: btc}
    btc-pool: {kind: constant-product-venue, market: btc, liquidity: 700M USD}
    link-feed: {kind: push-feed, market: link}
    link-pool: {kind: constant-product-venue, market: link, liquidity: 700M USD}
    steth-feed: {kind: push-feed, market: steth}
    steth-pool: {kind: constant-product-venue, market: steth, liquidity: 700M USD}
    usdc-feed: {kind: push-feed, market: usdc}
    usdc-pool: {kind: constant-product-venue, market: usdc, liquidity: 700M USD}
    dai-feed: {kind: push-feed, market: dai}
    dai-pool: {kind: constant-product-venue, market: dai, liquidity: 700M USD}
    sol-feed: {kind: push-feed, market: sol}
    sol-pool: {kind: constant-product-venue, market: sol, liquidity: 700M USD}
    hype-feed: {kind: push-feed, market: hype}
    hype-pool: {kind: constant-product-venue, market: hype, liquidity: 700M USD}
    paxg-feed: {kind: push-feed, market: paxg}
    paxg-pool: {kind: constant-product-venue, market: paxg, liquidity: 700M USD}
    lender:
      kind: cdp-lending
      positions: {file: synthetic-positions.csv, assets: synthetic-assets.csv, rows: 128}
      oracles: {ETH: eth-feed, STETH: steth-feed, BTC: btc-feed, ALT: link-feed, USDC: usdc-feed, DAI: dai-feed}
      routers: {ETH: eth-pool, STETH: steth-pool, BTC: btc-pool, ALT: link-pool, USDC: usdc-pool, DAI: dai-pool}
    exchange:
      kind: perpetual-margin
      initialInsuranceFund: 15M USD
      initialBackstop: 75M USD
      positions: {file: positions.csv, assets: markets.csv, rows: 128}
      oracles: {ETH: eth-feed, BTC: btc-feed, ALT: link-feed, SOL: sol-feed, HYPE: hype-feed, PAXG: paxg-feed}
      routers: {ETH: eth-pool, BTC: btc-pool, ALT: link-pool, SOL: sol-pool, HYPE: hype-pool, PAXG: paxg-pool}
  stress:
    - {at: 20m, shock: price-jump, market: eth, size: -30 %, fall: 40m, recovery: 0s}
    - {at: 20m, shock: price-jump, market: btc, size: -30 %, fall: 40m, recovery: 0s}
    - {at: 20m, shock: price-jump, market: link, size: -30 %, fall: 40m, recovery: 0s}
    - {at: 20m, shock: price-jump, market: sol, size: -30 %, fall: 40m, recovery: 0s}
    - {at: 20m, shock: price-jump, market: hype, size: -30 %, fall: 40m, recovery: 0s}
    - {at: 20m, shock: price-jump, market: paxg, size: -30 %, fall: 40m, recovery: 0s}
objectives:
  lender: minimise lender.badDebt.mean
  exchange: minimise exchange.badDebt.mean
