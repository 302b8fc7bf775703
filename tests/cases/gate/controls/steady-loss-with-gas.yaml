# Makers lose steadily in calm times too. Running the shock to its end must not count the further hours.
version: 1
campaign: steady-loss-with-gas
seed: 1
paths: 32
scenario:
  horizon: 12h
  tick: 1h
  instances:
    eth: {kind: gbm-market, volatility: 40 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    quotes: {kind: volatility-surface, market: eth, chain: ethereum, interval: 1h, premium: 125 %, fallResponse: 0 /yr,
             skew: 0, curvature: 0}
    taker: {kind: volatility-arbitrageur, market: eth, surface: quotes, oracle: eth, depth: 2M USD/d, interval: 1h,
            tenor: 7d, fee: 3 bps}
  stress:
    - {at: 6h, shock: volatility, market: eth, multiple: 1.1, for: 2d}
measures:
  cost: taker.makersLoss + quotes.gasPaid
limits:
  - cost.p75 < 130k USD
