version: 1
campaign: rare-theft
about: >-
  How many of 15 signers must sign, so that the odds of a theft by stolen keys stay below one in a million a year? No
  thousand paths would show one such theft: 'rare' leads them there, key by key. Faults that give all keys away at once
  are no question of the number of signatures, and left out.
seed: 20230706
paths: 4096
scenario:
  horizon: 360d
  tick: 2d
  instances:
    ethereum: {kind: proof-of-stake-chain}
    bridge:
      kind: multisig-bridge
      chain: ethereum
      signers: 15
      keyCompromise: 0.1 /yr
      keyRotation: 2 /yr
      commonCause: 0 /yr
      availability: 90 %
      outageTime: 1d
sweep:
  bridge.threshold: [6, 7, 8, 9, 10]
across:
  bridge.keyCompromise: [0.2 /yr]
objectives:
  efficiency: minimise bridge.livenessCost.mean
thresholds:
  - bridge.isCompromised.prob < 0.0001 %
rare: bridge.keysCompromised
