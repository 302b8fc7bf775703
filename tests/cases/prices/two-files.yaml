# One file is a day longer. The series must be joined on their dates, or the markets lose their correlation of 0.88.
version: 1
campaign: two-files
seed: 1
paths: 8192
scenario:
  horizon: 7d
  tick: 1d
  instances:
    eth: {kind: bootstrap-market, spot: 100 USD, series: {file: eth-192-days.csv}}
    btc: {kind: bootstrap-market, spot: 100 USD, series: {file: btc-193-days.csv}}
measures:
  both: eth.price + btc.price
objectives:
  spread: minimise both.sd
uncertainties: {}
