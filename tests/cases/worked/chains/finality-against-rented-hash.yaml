# How long until a payment is final if an attacker can rent 30 % of all hash power?
# For a risk of 0.1 %, Nakamoto's table asks for 24 blocks. The exact race (Grunspan and Perez-Marco, 2018) asks for 32,
# which take 19,200 s.
# shortage: bitcoin.finalityDelay 18000 20400
version: 1
campaign: finality-against-rented-hash
paths: 8
scenario:
  horizon: 2h
  tick: 10m
  instances:
    bitcoin: {kind: proof-of-work-chain, demandDeviation: 0, rentableHash: 0.4286, networkDelay: 0s}
objectives:
  answer: minimise bitcoin.finalityDelay.mean
