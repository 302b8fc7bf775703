id: S8
description: >-
  10 October 2025, 20:50 to 21:30 UTC: BTC fell 12 to 14 %, ETH 12 to 16 %, SOL 31 % and smaller tokens 70 to 90 %.
  Liquidations reached 6.93bn USD in 40 minutes (3.21bn in one minute), and 19.1bn USD across 1.6M accounts in a day.
  Order-book depth fell by up to 98 %, and USDe traded at 0.65 on one venue. Withdrawals were blocked for 100 minutes
  and positions were auto-deleveraged.
source: >-
  followin.io, Amberdata, CoinShares, krishnannair.com, spectropunk. The recovery times, the correlation weight and the
  surge in gas demand are assumed, not calibrated.
assumed: [price-jump.recovery, liquidity-flight.recovery, correlation.weight, gas-demand.multiple]
roles:
  btc: market of bitcoin
  eth: market of ether
  sol: market of SOL
  alts: markets of smaller tokens
  usde: market of USDe
  venues: venues whose market makers withdraw
  chain: chain that becomes congested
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
