# Wormhole, June 2024: let inflows cancel outflows in the governor. The flows and limits are assumed.
# Today 10M USD a day meet a limit of 5M, so users wait for hours. As much comes in, so with netting no small transfer waits.
# A thief gains the inflow until the pause, which is about 1M USD.
version: 1
campaign: flow-cancelling
paths: 80
scenario:
  horizon: 4d
  tick: 1h
  instances:
    rpc: {kind: shared-host}
    bridge: {kind: multisig-bridge, tvl: 190M USD, signers: 19, threshold: 13, immutable: true, host: rpc, detectionTime: 2h,
             limit: governor, dailyLimit: 5M USD, largeShare: 5 %, outflow: 10M USD/d, inflow: 10M USD/d}
current: {bridge.nettedShare: 0 %}
presets:
  proposal: {bridge.nettedShare: 100 %}
limits:
  - bridge.delay.mean < 3h
  - bridge.falseDataLoss < 15M USD
  - bridge.annualLoss < 15M USD
