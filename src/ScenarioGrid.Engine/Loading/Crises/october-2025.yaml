id: S8
about: >-
  10 October 2025, 20:50 to 21:30 UTC: BTC fell 12 to 14 %, ETH 12 to 16 %, SOL 31 %, smaller tokens 70 to 90 %. 6.93bn
  USD were liquidated in 40 minutes, 3.21bn of it in one, 19.1bn and 1.6M accounts in a day; the books were 98 % thinner
  at worst; USDe stood at 0.65 on one venue; withdrawals were blocked for 100 minutes and positions deleveraged.
source: >-
  followin.io, Amberdata, CoinShares, krishnannair.com, spectropunk. The recoveries, the weight of the correlation and
  the rush on the chain are own assumptions.
roles:
  btc: market of bitcoin
  eth: market of ether
  sol: market of SOL
  alts: markets of smaller tokens
  usde: market of USDe
  venues: venues whose makers leave
  chain: chain that users rush to
stress:
  - {shock: price-jump, market: btc, size: -14 %, fall: 40m, recovery: 1d}
  - {shock: price-jump, market: eth, size: -16 %, fall: 40m, recovery: 1d}
  - {shock: price-jump, market: sol, size: -31 %, fall: 40m, recovery: 1d}
  - {shock: price-jump, market: alts, size: -80 %, fall: 40m, recovery: 6h}
  - {shock: price-jump, market: usde, size: -35 %, fall: 40m, recovery: 30m}
  - {shock: correlation, market: btc, weight: 50 %, for: 4h}
  - {shock: correlation, market: eth, weight: 50 %, for: 4h}
  - {shock: liquidity-flight, venue: venues, fraction: 98 %, halfLife: 8m, for: 40m, recovery: 1h}
  - {shock: gas-demand, chain: chain, multiple: 2.45, for: 3h, ramp: 20m}
