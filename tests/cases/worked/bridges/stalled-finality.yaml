# How long do transfers wait if finality stalls for 30 hours?
# A bridge that waits for finality stops. Its queue grows to 5M USD, and the first request waits 30 hours and 960 s. One
# that accepts 301 confirmations takes an hour instead.
# The network pays after one block, but is not repaid. Of its 2M USD, 0.38M are in transit, and the rest last for 9.7
# hours. The next request waits for the other 20.3 hours, in which 3.38M queue.
# shortage: patient.delayMax 106800 111100
# shortage: patient.downtime 105800 110200
# shortage: patient.queue 4900000 5100000
# shortage: quick.delayMax 3528 3672
# shortage: network.delayMax 70080 75920
# shortage: network.queue 3245000 3515000
version: 1
campaign: stalled-finality
paths: 8
scenario:
  horizon: 3d
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0, stake: stake}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    patient: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
              transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, chain: ethereum, outflow: 4M USD/d}
    quick: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
            transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, chain: ethereum,
            confirmations: 301 blocks}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0 /yr,
              capitalCost: 36.5 %/yr, confirmations: 1 blocks, liquidity: 2M USD, outflow: 4M USD/d}
  stress:
    - {at: 12h, shock: validators-offline, stake: stake, for: 30h}
objectives:
  patient-delaymax: minimise patient.delayMax.mean
