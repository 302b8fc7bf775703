# What do griefers lose if their budget covers only three bonds?
# They would challenge twice a day for 20 days, but stop after three lost bonds of 100k USD.
# shortage: bridge.griefBurn 294000 306000
version: 1
campaign: griefers-budget
paths: 8
scenario:
  horizon: 20d
  tick: 4h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    bridge: {kind: optimistic-bridge, chain: ethereum, bugRate: 0 /yr, fraudRate: 0 /yr, griefRate: 730 /yr,
             griefBudget: 300k USD}
objectives:
  bridge-griefburn: minimise bridge.griefBurn.mean
