// Starts a node with Aave 3.0, Aave 3.6 and two Morpho markets for the tests of the importers.
// Prints one line of JSON with their addresses and with the contracts' own figures for every borrower.
import { MaxUint256 } from 'ethers';
import { E_MODES, RESERVES, deployAave } from '../lib/aave.mjs';
import { startAnvil } from '../lib/anvil.mjs';
import { ADMIN, account } from '../lib/chain.mjs';
import { installMulticall } from '../lib/fixtures.mjs';
import { createMorphoMarket, deployMorpho } from '../lib/morpho.mjs';
import { fromUnits } from '../lib/numbers.mjs';
import { DEPOSITOR, borrower, fundReserves, openAccounts } from './borrowers.mjs';
import { serve } from './serve.mjs';

const ACCOUNTS = 30;
const YEAR = 365 * 86_400;
const DELEGATE = account(101);
const SPECIAL = {
  delegator: account(102),
  repaid: account(103),
  partlyPledged: account(104),
  dust: account(105),
  stable: account(106),
  isolated: account(107),
};

// CRV is isolated. No account uses sDAI or its category.
const MARKET = {
  reserves: {
    ...RESERVES,
    CRV: { decimals: 18, price: 0.5, loanToValue: 0.35, threshold: 0.41, bonus: 0.08, debtCeiling: 50_000 },
    sDAI: { ...RESERVES.DAI, price: 1.1, optimalUtilisation: 0.45, baseRate: 0.01, slope1: 0.07, slope2: 3 },
  },
  eModes: [
    ...E_MODES,
    { id: 200, label: 'sDAI / DAI.e', loanToValue: 0.9, threshold: 0.92, bonus: 0.03, assets: ['sDAI', 'DAI'] },
  ],
};

const chain = await startAnvil();
await installMulticall(chain);
const markets = { '3.0': await setUpAave('3.0'), '3.6': await setUpAave('3.6') };
const morpho = await deployMorpho(chain);
const { WETH, WBTC, USDC, wstETH } = markets['3.6'].reserves;
const dollarMarket = await setUpMorpho(USDC.token, WBTC.token, { lltv: 0.86, price: 40_000, borrowRate: 0.05 });
const etherMarket = await setUpMorpho(WETH.token, wstETH.token, { lltv: 0.945, price: 1.15 });
await chain.advanceTime(YEAR);

await serve(chain, {
  '3.0': await describeAave(markets['3.0']),
  '3.6': await describeAave(markets['3.6']),
  morpho: morpho.address,
  dollarMarket: await describeMorpho(dollarMarket),
  etherMarket: await describeMorpho(etherMarket),
  token: USDC.token.address,
  ...SPECIAL,
});

async function setUpAave(version) {
  const market = await deployAave(chain, version, MARKET);
  const { pool, configurator, reserves } = market;
  await fundReserves(market, 10e6);
  await openAccounts(market, { count: ACCOUNTS, accountsPerBlock: 5, afterBlock: () => chain.rpc('anvil_mine', 25) });

  // This account has debt although it never borrowed itself.
  await market.supply(SPECIAL.delegator, 'WETH', 10);
  await reserves.USDC.debtToken.sendFrom(SPECIAL.delegator, 'approveDelegation', DELEGATE, MaxUint256);
  await market.borrow(DELEGATE, 'USDC', 9000, SPECIAL.delegator);

  await market.open(SPECIAL.repaid, { collateral: { WETH: 1 }, debt: { DAI: 500 } });
  await chain.advanceTime(12);
  await reserves.DAI.token.send('mint', SPECIAL.repaid, reserves.DAI.token.toUnits(1));
  await pool.sendFrom(SPECIAL.repaid, 'repay', reserves.DAI.token.address, MaxUint256, 2, SPECIAL.repaid);

  await market.open(SPECIAL.partlyPledged, { collateral: { WETH: 5, LINK: 9000 }, debt: { USDC: 6000 } });
  await pool.sendFrom(SPECIAL.partlyPledged, 'setUserUseReserveAsCollateral', reserves.LINK.token.address, false);

  await configurator.send('setBorrowableInIsolation', reserves.USDC.token.address, true);
  await market.supply(SPECIAL.isolated, 'CRV', 100_000);
  await pool.sendFrom(SPECIAL.isolated, 'setUserUseReserveAsCollateral', reserves.CRV.token.address, true);
  await market.borrow(SPECIAL.isolated, 'USDC', 12_000);

  await market.open(SPECIAL.dust, { collateral: { WBTC: 3e-8 }, debt: { USDC: 3e-6 } });
  await configurator.send('setSupplyCap', reserves.LINK.token.address, 5_000_000);
  await configurator.send('setBorrowCap', reserves.DAI.token.address, 8_000_000);
  if (version === '3.0') {
    const stableRate = 1;
    await configurator.send('setReserveStableRateBorrowing', reserves.DAI.token.address, true);
    await market.supply(SPECIAL.stable, 'WETH', 10);
    const amount = reserves.DAI.token.toUnits(7000);
    await pool.sendFrom(SPECIAL.stable, 'borrow', reserves.DAI.token.address, amount, stableRate, 0, SPECIAL.stable);
  }
  return market;
}

async function describeAave(market) {
  const accounts = {};
  for (const user of [...Array.from({ length: ACCOUNTS }, (_, index) => borrower(index)), ...Object.values(SPECIAL)]) {
    const data = await market.pool.call('getUserAccountData', user);
    if (data.totalDebtBase > 0n) {
      accounts[user.toLowerCase()] = {
        collateral: fromUnits(data.totalCollateralBase, 8),
        debt: fromUnits(data.totalDebtBase, 8),
        health: fromUnits(data.healthFactor, 18),
      };
    }
  }
  const tokens = Object.fromEntries(Object.entries(market.reserves).map(
    ([symbol, { token }]) => [symbol, { address: token.address, decimals: token.decimals }]));
  return { pool: market.pool.address, configurator: market.configurator.address, admin: ADMIN, tokens, accounts };
}

async function setUpMorpho(loanToken, collateralToken, terms) {
  const market = await createMorphoMarket(morpho, { loanToken, collateralToken, ...terms });
  await market.supply(DEPOSITOR, 100 * terms.price);
  for (let index = 0; index < 10; index++) {
    const collateral = index + 1;
    const loanToValue = terms.lltv * (0.5 + 0.04 * index);
    await market.open(borrower(index), { collateral, debt: collateral * terms.price * loanToValue });
  }
  return market;
}

async function describeMorpho(market) {
  const debts = {};
  for (let index = 0; index < 10; index++) {
    const user = borrower(index);
    debts[user.toLowerCase()] = await chain.withSnapshot(() => repayAll(market, user));
  }
  return { id: market.id, debts };
}

/** Repays all of a user's shares, and returns the amount that the contract takes for them. */
async function repayAll(market, user) {
  const { borrowShares } = await morpho.call('position', market.id, user);
  await market.loanToken.send('mint', user, market.loanToken.toUnits(1e9));
  const receipt = await morpho.sendFrom(user, 'repay', market.parameters, 0, borrowShares, user, '0x');
  return market.loanToken.fromUnits(morpho.events(receipt, 'Repay')[0].assets);
}
