# Does a useful proposal reach the quorum?
# The quorum is a tenth of the median turnout, so almost every vote reaches it.
# ordinary: dao.quorumProbability 0.99 1
version: 1
campaign: low-quorum
seed: 1
paths: 8
scenario:
  horizon: 2d
  tick: 2h
  instances:
    dao: {kind: token-governance, votingDelay: 2d, timelock: 2d, honestVotes: 600k tokens, quorum: 60k tokens}
limits:
  - dao.quorumProbability.mean > 90 %
  - dao.pricedLoss < 32M USD
objectives:
  value: {report: dao.quorumProbability.mean}
