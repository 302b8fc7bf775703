# What do makers lose in two days if they quote ten options at a flat volatility of 60 %?
# Each quote offers 2M USD a day, and an informed taker trades it if its error exceeds the fee of 3 bps. The quotes are
# exact for a lognormal price with 60 %, and for a quiet one if they match it. With 40 %, Black's formula gives a loss
# of 384,265 USD. With the same variance from jumps, Merton's series gives 215,722 USD.
# ordinary: exact.makersLoss 0 1
# ordinary: quiet.makersLoss 0 1
# shortage: dear.makersLoss 384000 384500
# shortage: jumps.makersLoss 215500 216000
version: 1
campaign: flat-quotes
paths: 8
scenario:
  horizon: 2d
  tick: 1h
  instances:
    exact-eth: {kind: gbm-market, volatility: 60 %/yr}
    exact-quotes: {kind: volatility-surface, market: exact-eth, premium: 0 %, fallResponse: 0 /yr, skew: 0,
      curvature: 0}
    exact: {kind: volatility-arbitrageur, market: exact-eth, surface: exact-quotes, oracle: exact-eth}
    quiet-eth: {kind: gbm-market, volatility: 3 %/yr}
    quiet-quotes: {kind: volatility-surface, market: quiet-eth, premium: 0 %, fallResponse: 0 /yr, skew: 0,
      curvature: 0}
    quiet: {kind: volatility-arbitrageur, market: quiet-eth, surface: quiet-quotes, oracle: quiet-eth}
    dear-eth: {kind: gbm-market, volatility: 40 %/yr}
    dear-quotes: {kind: volatility-surface, market: dear-eth, premium: 125 %, fallResponse: 0 /yr, skew: 0,
      curvature: 0}
    dear: {kind: volatility-arbitrageur, market: dear-eth, surface: dear-quotes, oracle: dear-eth}
    jumps-eth: {kind: merton-jump-market, volatility: 30 %/yr, jumpIntensity: 3 /yr, jumpMean: -0.2,
      jumpVolatility: 0.2236}
    jumps-quotes: {kind: volatility-surface, market: jumps-eth, premium: 0 %, fallResponse: 0 /yr, skew: 0,
      curvature: 0}
    jumps: {kind: volatility-arbitrageur, market: jumps-eth, surface: jumps-quotes, oracle: jumps-eth}
