version: 1
model: vault
description: >-
  Can an attacker with MA tokens make a user who deposits MV tokens lose more than TOL of them in an ERC-4626 vault with
  integer arithmetic (the inflation attack)? VS and VA are the virtual shares and virtual assets.
constants: {MA: 6, MV: 3, VS: 0, VA: 0, TOL: 1}
variables:
  assets: 0..MA + MV
  own-shares: 0..(MA + MV) * (VS + 1) * 2
  other-shares: 0..(MA + MV) * (VS + 1) * 2
  money: 0..MA + MV = MA
  deposited: false
define:
  all-shares: own-shares + other-shares + VS
  open: all-shares = 0 or assets + VA > 0
  shares(a): if(all-shares = 0, a, a * all-shares / (assets + VA))
  worth(s): s * (assets + VA) / all-shares
actions:
  deposit(a in 1..MA): >-
    a <= money and open and shares(a) > 0 -> assets = assets + a, own-shares = own-shares + shares(a), money = money - a
  donate(a in 1..MA): a <= money -> assets = assets + a, money = money - a
  others-deposit: >-
    not deposited and open -> assets = assets + MV, other-shares = other-shares + shares(MV), deposited = true
  redeem: own-shares > 0 -> money = money + worth(own-shares), assets = assets - worth(own-shares), own-shares = 0
invariants:
  fair: not deposited or if(all-shares = 0, 0, worth(other-shares)) + TOL >= MV
