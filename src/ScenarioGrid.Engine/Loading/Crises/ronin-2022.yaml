id: B1
description: >-
  23 March 2022: five of the nine validator keys of the Ronin bridge were stolen, four of them from one organisation.
  The attacker took 173,600 ETH and 25.5M USDC (600 to 625M USD), and the theft went undetected for six days. The
  signers and the signature threshold are parameters of the bridge, so this crisis models only a persistent attacker.
source: >-
  pymnts, livemint. The effort, budget and cost are assumed, not calibrated.
assumed: [bridge-key-compromise.addedBreachRate, bridge-key-compromise.budget, bridge-key-compromise.spending]
roles:
  bridge: bridge secured by signing keys
stress:
  - {attack: bridge-key-compromise, target: bridge, addedBreachRate: 200 /yr, for: 14d, budget: 5M USD, spending: 100k USD/d,
     repeat: false}
