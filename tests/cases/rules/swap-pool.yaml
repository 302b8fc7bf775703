# Terra's swap pool at a discount of 10 %: 14,400 blocks of 6 s burn 1,453.204M USD by a separate calculation. The tick
# must not matter.
version: 1
campaign: swap-pool
paths: 8
scenario:
  horizon: 25h
  tick: 5m
  instances:
    ust: {kind: peg-market, supply: 18B token, runSpeed: 0 /yr, pegReversion: 0 /yr, pegVolatility: 0 %/yr}
    luna: {kind: gbm-market, spot: 77 USD, volatility: 1 %/yr, impactDepth: 20M USD}
    lunaDex: {kind: aggregator-venue, market: luna, depthAt2Percent: 40M USD}
    ustDex: {kind: aggregator-venue, market: ust, depthAt2Percent: 200M USD}
    market:
      kind: rule
      every: 6s
      basePool: 67M USD
      recovery: 216 s
      minSpread: 0.5 %
      measures: {burned: final, minted: final, delta: final}
      start: {delta: 0 USD, minted: 0 token, burned: 0 USD}
      step:
        discount: 1 - ust.price / 1 USD
        swapped: if(discount > minSpread, max(basePool / sqrt(1 - discount) - basePool - delta, 0), 0)
        paid: basePool * basePool / (basePool + delta) - basePool * basePool / (basePool + delta + swapped)
        delta: delta + swapped - (delta + swapped) * dt / recovery
        newLuna: min(paid, swapped * (1 - minSpread)) / luna.price
        minted: minted + newLuna
        burned: burned + swapped
      drives:
        lunaDex.sell: newLuna
        ustDex.buy: swapped
  stress:
    - {at: 1h, shock: price-jump, market: ust, size: -10 %, fall: 0s}
objectives:
  burned: {report: market.burned.mean}
  luna: {report: luna.price.mean}
  ust: {report: ust.price.mean}
