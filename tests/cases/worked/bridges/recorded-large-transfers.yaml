# What does a governor hold of transfers of 100k USD and one of 12M?
# From 1M, it holds only the 12M, for a day. From 20M it holds nothing, unless twice the outflow makes them 24M.
# A false message takes the daily limit of 50M, or all 300M if the limit is higher.
# shortage: bridge-low.held 11999000 12001000
# shortage: bridge-low.delayMax 86400 93600
# ordinary: bridge-high.held 0 0
# ordinary: bridge-high.delayMax 800 1200
# shortage: bridge-doubled.held 23999000 24001000
# ordinary: bridge-low.falseDataLoss 50000000 50000000
# shortage: bridge-high.falseDataLoss 300000000 300000000
version: 1
campaign: recorded-large-transfers
paths: 32
scenario:
  horizon: 10d
  tick: 1h
  stressTick: 1h
  instances:
    bridge-*: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, bugRate: 0 /yr,
               keyCompromise: 0 /yr, commonCause: 0 /yr, transfers: burst.csv}
    bridge-low: {limit: governor, dailyLimit: 50M USD, largeTransfer: 1M USD}
    bridge-high: {limit: governor, dailyLimit: 500M USD, largeTransfer: 20M USD}
    bridge-doubled: {limit: governor, dailyLimit: 50M USD, largeTransfer: 20M USD, outflow: 3.2M USD/d}
limits:
  - bridge-low.falseDataLoss < 100M USD
  - bridge-high.falseDataLoss < 100M USD
