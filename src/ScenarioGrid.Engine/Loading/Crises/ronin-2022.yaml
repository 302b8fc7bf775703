id: B1
description: >-
  23 March 2022: five of the nine validator keys of the Ronin bridge were stolen, four of them from one organisation.
  The attacker took 173,600 ETH and 25.5M USDC (600 to 625M USD), and the theft went undetected for six days. The
  crisis steals all keys of the bridge. Set the bridge's detectionTime to 6d to replay the late detection.
source: pymnts, livemint.
roles:
  bridge: bridge secured by signing keys
stress:
  - {shock: key-compromise, target: bridge}
