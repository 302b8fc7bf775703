# What does gas cost when demand doubles for the second half of a day?
# Demand falls with the square root of the fee, so the fee quadruples within minutes, from 20 to 80 gwei. With the tip,
# the mean is 50.1 gwei. The 7200 blocks burn 30M gas each at 50 gwei and 2000 USD: 21.6M USD. Bidders who follow the
# market are still in the next block. Under proof of work, the fee rises from 50 to 200 gwei.
# shortage: ethereum.gasPrice 48 53
# shortage: ethereum.gasPriceMax 78 95
# shortage: ethereum.feesBurned 20700000 22500000
# shortage: ethereum.delay 11.8 13.5
# shortage: bitcoin.gasPrice 118 132
version: 1
campaign: doubled-demand
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, adaptiveBidders: 100 %}
    bitcoin: {kind: proof-of-work-chain, demandDeviation: 0, bidConfidence: 50 %}
  stress:
    - {name: rush-ethereum, at: 12h, shock: gas-demand, chain: ethereum, multiple: 2, ramp: 0s, for: 1d}
    - {name: rush-bitcoin, at: 12h, shock: gas-demand, chain: bitcoin, multiple: 2, ramp: 0s, for: 1d}
objectives:
  answer: minimise ethereum.gasPrice.mean
