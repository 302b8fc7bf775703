# How long do users with fixed bids wait when gas costs nine times as much for two hours out of ten?
# They bid twice the usual price, and wait for the surge to end. The first waits two hours, and the mean is 3600 / 5 +
# 12 = 732 s.
# shortage: ethereum.delay 670 830
# shortage: ethereum.delayMax 6800 7800
version: 1
campaign: outbid-for-two-hours
paths: 8
scenario:
  horizon: 10h
  tick: 1m
  stressTick: 1m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, adaptiveBidders: 0 %}
  stress:
    - {at: 2h, shock: gas-demand, chain: ethereum, multiple: 3, ramp: 0s, for: 2h}
objectives:
  answer: minimise ethereum.delay.mean
