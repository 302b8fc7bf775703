# The reserve is lost on 0.4 % of paths, by an event that reaches the fund through its token.
version: 1
campaign: event-through-a-market
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    tok: {kind: peg-market, pegVolatility: 0.1 %/yr}
    hack: {kind: rule, every: 1h, rate: 0.5 /yr, start: {hit: 0}, step: {hit: "max(hit, event(rate))"}, drives: {tok.reserveLoss: hit}}
    fund: {kind: rule, every: 1h, reserve: 100M USD, step: {left: "reserve * tok.backing"}, measures: {left: min}}
limits:
  - fund.left.mean > 99.9M USD
