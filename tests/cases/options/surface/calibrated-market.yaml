# Quotes on the regimes that calibrate fits to two years of hourly BTC prices.
version: 1
campaign: calibrated-market
paths: 128
scenario:
  horizon: 2d
  tick: 30m
  instances:
    token: {kind: regime-market, spot: 100000 USD, calmVolatility: 16 %/yr, elevatedVolatility: 35 %/yr,
      turbulentVolatility: 101 %/yr,
      calmToElevated: 662 /yr, calmToTurbulent: 0 /yr, elevatedToCalm: 311 /yr, elevatedToTurbulent: 831 /yr,
      turbulentToCalm: 0 /yr, turbulentToElevated: 3135 /yr, turbulentStress: 0 %}
    surface: {kind: volatility-surface, market: token, quotes: {file: quotes.csv}}
objectives:
  figure: minimise surface.monthVolatility.mean
