id: S7
description: >-
  10 to 13 March 2023: 3.3bn of the 40bn USD of USDC reserves were held at Silicon Valley Bank. USDC fell to 0.87 (0.86
  to 0.88 depending on the venue), DAI to 0.88 and FRAX to 0.885, while USDT rose to 1.06. Redemptions reached 2.34bn
  USD in a day. The peg was restored about 60 hours after it broke.
source: >-
  The Block 218993, cryptoslate, crypto1stnews; hourly closes of Gemini for ETH. The timing on 11 March and the share of
  liquidity withdrawn are assumed, not calibrated.
assumed: [price-jump.fall, liquidity-flight.fraction]
roles:
  usdc: market of USDC
  dai: market of DAI
  usdt: market of USDT
  frax: market of FRAX
  eth: market of ether
  pools: venues that trade one stablecoin against another
stress:
  - {at: 24h, shock: price-jump, market: usdc, size: -13 %, fall: 8h, recovery: 10h}
  - {at: 24h, shock: price-jump, market: dai, size: -12 %, fall: 8h, recovery: 10h}
  - {at: 24h, shock: price-jump, market: usdt, size: +6 %, fall: 8h, recovery: 10h}
  - {at: 24h, shock: price-jump, market: frax, size: -11.5 %, fall: 8h, recovery: 10h}
  - {shock: price-path, market: eth, shape: svb-2023}
  - {at: 24h, shock: liquidity-flight, venue: pools, fraction: 57 %, halfLife: 6h, for: 60h, recovery: 2d}
