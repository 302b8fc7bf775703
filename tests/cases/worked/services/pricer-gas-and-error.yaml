# Can an account of options be liquidated, and how wrong can its value be?
# A liquidation takes 620k gas plus 230.7k per position. That is 9.848M for 40 positions, and 19.076M for 80, which
# exceeds the limit of 16.8M. Prices that err by 3 bps of 25k USD misvalue these accounts by 300 and 600 USD.
# ordinary: small.accountGas 9847000 9849000
# ordinary: small.fitsGasLimit 1 1
# ordinary: small.priceError 299 301
# shortage: large.accountGas 19075000 19077000
# shortage: large.fitsGasLimit 0 0
# shortage: large.priceError 599 601
version: 1
campaign: pricer-gas-and-error
paths: 8
scenario:
  horizon: 2h
  tick: 1h
  instances:
    small: {kind: on-chain-pricer, positions: 40, pricingError: 3 bps}
    large: {kind: on-chain-pricer, positions: 80, pricingError: 3 bps}
