# What do the victims lose if a bug releases all the ETH of a bridge?
# Holders lose the 100M USD that was locked. Buyers receive real ETH, and lose nothing.
# ordinary: theft.victimLoss 98000000 102000000
version: 1
campaign: locked-asset-stolen
paths: 8
scenario:
  horizon: 12h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    bridge: {kind: multisig-bridge, immutable: true, tvl: 100M USD, market: eth}
  stress:
    - {at: 1h, shock: bug-exploit, target: bridge}
    - {name: theft, at: 1h, attack: stolen-funds-sale, target: bridge, market: eth, venue: pool}
objectives:
  answer: minimise theft.victimLoss.mean
