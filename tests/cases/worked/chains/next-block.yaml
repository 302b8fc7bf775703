# How long does a bot that reacts to a block wait for its transaction?
# With room in the blocks, it is in the next one, 12 s later. On eight shards, 30 % x 7 / 8 of the transactions call
# another shard, which takes three more slots: 21.5 s in all. If a quarter of the proposers censor it, it needs 4 / 3
# slots, or 16 s. If a fifth of the slots are empty, it needs 15 s.
# ordinary: ethereum.delay 11.8 12.6
# ordinary: shards.delay 21 22
# shortage: censored.delay 15.5 16.8
# shortage: patchy.delay 14.5 15.8
version: 1
campaign: next-block
paths: 8
scenario:
  horizon: 6h
  tick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    shards: {kind: sharded-chain, demandDeviation: 0, hotDeviation: 0, load: 20 %}
    censored: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, attackerShare: 25 %}
    patchy: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 80 %}
objectives:
  answer: minimise ethereum.delay.mean
