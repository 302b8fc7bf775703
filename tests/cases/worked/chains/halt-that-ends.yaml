# How long do transactions wait when a chain halts for two hours out of ten?
# The first transaction of the halt waits two hours, and the average one an hour. The mean over ten hours is 720 s more
# than usual. The usual wait is 12 s, 21 s with shards, or 600 / 0.9 = 667 s under proof of work. A transaction that was
# included just before the halt is final after two hours and 16 minutes. Under proof of stake, the halt breaks the chain
# of justified epochs, which costs two more of 384 s.
# shortage: ethereum.delay 690 800
# shortage: ethereum.delayMax 6900 7600
# shortage: ethereum.downtime 7150 7250
# shortage: ethereum.finalityDelay 8570 9270
# shortage: shards.delay 690 800
# shortage: shards.delayMax 6900 7600
# shortage: shards.finalityDelay 7800 8500
# shortage: bitcoin.delay 1300 1520
version: 1
campaign: halt-that-ends
paths: 8
scenario:
  horizon: 10h
  tick: 2m
  stressTick: 2m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    shards: {kind: sharded-chain, demandDeviation: 0, hotDeviation: 0, load: 20 %}
    bitcoin: {kind: proof-of-work-chain, demandDeviation: 0}
  stress:
    - {name: halt-ethereum, at: 2h, shock: chain-halt, chain: ethereum, for: 2h}
    - {name: halt-shards, at: 2h, shock: chain-halt, chain: shards, for: 2h}
    - {name: halt-bitcoin, at: 2h, shock: chain-halt, chain: bitcoin, for: 2h}
objectives:
  answer: minimise ethereum.delay.mean
