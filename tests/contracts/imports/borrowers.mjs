// Opens generated accounts on an Aave market.
import { account } from '../lib/chain.mjs';
import { createRandom, roundToDigits } from '../lib/numbers.mjs';

export const DEPOSITOR = account(100);

/** Returns the address of the borrower with an index. */
export function borrower(index) {
  return account(1000 + index);
}

/** Supplies the assets that borrowers take, each worth the given number of dollars. */
export async function fundReserves(market, dollars) {
  for (const symbol of ['USDC', 'DAI', 'WETH']) {
    await market.supply(DEPOSITOR, symbol, dollars / market.reserves[symbol].price);
  }
}

/**
 * Opens accounts with 1,000 to 1M USD in each of one or two collaterals, and one or two debts.
 * Every fifth account borrows WETH against wstETH in e-mode, and every tenth adds WBTC, which is outside its category.
 * `afterBlock` is called after each block of accounts.
 */
export async function openAccounts(market, { count, accountsPerBlock, afterBlock = async () => {} }) {
  const random = createRandom(20_200_312);
  for (let first = 0; first < count; first += accountsPerBlock) {
    const transactions = [];
    for (let index = first; index < Math.min(count, first + accountsPerBlock); index++) {
      transactions.push(...market.openTransactions(borrower(index), generateAccount(market, index, random)));
    }
    await market.chain.sendAll(transactions);
    await afterBlock();
  }
}

function generateAccount(market, index, random) {
  const pick = symbols => symbols[Math.floor(random() * symbols.length)];
  const isEMode = index % 5 === 0;
  const size = 1000 * 1000 ** random();
  let collaterals = [...new Set([pick(['WETH', 'WBTC']), pick(['WETH', 'LINK', 'USDC', 'wstETH'])])];
  let debts = index % 3 === 0 ? ['USDC', 'DAI'] : ['USDC'];
  if (isEMode) {
    collaterals = index % 10 === 0 ? ['wstETH', 'WBTC'] : ['wstETH'];
    debts = ['WETH'];
  }

  const loanToValue = isEMode ? 0.8 : 0.25 + 0.43 * random();
  const toAmounts = (symbols, dollarsEach) =>
    Object.fromEntries(symbols.map(symbol => [symbol, roundToDigits(dollarsEach / market.reserves[symbol].price, 6)]));
  return {
    eMode: isEMode ? 1 : 0,
    collateral: toAmounts(collaterals, size),
    debt: toAmounts(debts, (loanToValue * size * collaterals.length) / debts.length),
  };
}
