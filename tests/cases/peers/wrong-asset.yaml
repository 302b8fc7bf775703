# The oracle would read the price of USDC as that of the token: 1.000 instead of 0.951.
version: 1
campaign: wrong-asset
seed: 1
paths: 8
scenario:
  horizon: 1d
  tick: 1h
  instances:
    pt: {kind: principal-token-market}
    usdc: {kind: peg-market}
    uf: {kind: push-feed, market: usdc}
    oracle: {kind: discount-oracle, market: pt, feed: uf}
objectives: {checked: minimise oracle.lag.mean}
