# Does a useful proposal reach the quorum?
# The quorum is ten times the median turnout, so almost no vote reaches it.
# shortage: dao.quorumProbability 0 0.01
version: 1
campaign: unreachable-quorum
seed: 1
paths: 8
scenario:
  horizon: 2d
  tick: 2h
  instances:
    dao: {kind: token-governance, votingDelay: 2d, timelock: 2d, honestVotes: 600k tokens, quorum: 6M tokens}
limits:
  - dao.quorumProbability.mean > 90 %
objectives:
  value: {report: dao.quorumProbability.mean}
