id: B1
about: >-
  23 March 2022: five of nine validator keys of the Ronin bridge were taken, four of one organisation; 173,600 ETH and
  25.5M USDC, 600 to 625M USD, left. Nobody noticed for six days. Signers and threshold are settings of the bridge; this
  is a patient attacker.
source: pymnts, livemint. Effort, budget and cost are own assumptions.
roles:
  bridge: bridge that keys guard
stress:
  - {attack: bridge-key-compromise, target: bridge, effort: 200 /yr, for: 14d, budget: 5M USD, spending: 100k USD/d}
