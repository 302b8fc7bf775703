# When does a treasury run out after ether halves, and how much does it then owe?
# It has 1M USD and ether that fetches 2.2M less 0.3 %, or 3.193M in all. That covers 64 days of expenses, so the bill
# of day 70 fails. Ten bills of 500k leave it 1.807M short, and one more day has accrued.
# The second treasury has ample ether, but its venue is closed throughout. It pays 1M and owes 4M.
# shortage: dao.liquidReserves -1860000 -1800000
# shortage: dao.isInsolvent 1 1
# shortage: dao.unpaid 1800000 1860000
# shortage: dao.survivalTime 5500000 6100000
# shortage: stuck.unpaid 3990000 4060000
version: 1
campaign: treasury-runs-out
paths: 8
scenario:
  horizon: 101d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    own: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, fee: 30 bps}
    closed: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    dao: {kind: treasury, router: dex, ownRouter: own, dollars: 1M USD, ether: 4.4M USD, ownTokens: 0 USD,
          expenses: 50k USD/d, paymentInterval: 10d}
    stuck: {kind: treasury, router: closed, ownRouter: own, dollars: 1M USD, ether: 40M USD, ownTokens: 0 USD,
            expenses: 50k USD/d, paymentInterval: 10d}
  stress:
    - {at: 5d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {at: 0s, shock: pause, target: closed, for: 200d}
objectives:
  answer: minimise dao.liquidReserves.mean
