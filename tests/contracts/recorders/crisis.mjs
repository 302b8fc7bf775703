// Records a whole crisis on both versions of Aave: a generated book, hourly prices, interest and a scripted keeper.
import { RESERVES, deployAave } from '../lib/aave.mjs';
import { account } from '../lib/chain.mjs';
import { deployKeeper, readBadDebt } from './aave-keeper.mjs';
import { INITIAL_PRICES, MARKET, toTokens, valueOf, weightedValue } from './aave-positions.mjs';
import { Draws, HOUR, mapValues, roundInput, sum } from './support.mjs';

const DEPOSITOR = account(100);
const ACCOUNTS = 150;
const HOURS = 36;

const CRASH = {
  seed: 20210519,
  jumps: {
    4: { WETH: 0.08, WBTC: 0.05 },
    10: { WETH: -0.12, WBTC: -0.08, LINK: -0.15 },
    16: { WETH: -0.3, WBTC: -0.22, LINK: -0.5 },
    17: { wstETH: -0.1 },
    24: { WETH: -0.2, WBTC: -0.1, wstETH: -0.03 },
    30: { WETH: 0.15, WBTC: 0.1, LINK: 0.2, wstETH: 0.08 },
  },
  cashShare: {},
  settings: MARKET.settings,
  versions: ['3.0', '3.6'],
  strategies: ['most-profitable', 'largest-balances'],
};

const SQUEEZE = {
  seed: 20220613,
  jumps: {
    6: { WETH: -0.15, WBTC: -0.1, LINK: -0.1 },
    12: { WETH: -0.25, WBTC: -0.25, LINK: -0.3 },
    20: { wstETH: -0.09 },
    26: { WETH: -0.2, WBTC: -0.1, LINK: -0.2 },
  },
  cashShare: { WETH: 0.02 },
  settings: MARKET.settings,
  versions: ['3.0', '3.6'],
  strategies: ['most-profitable'],
};

/**
 * `jumps` are log returns by hour, on top of the random moves. wstETH also has the returns of WETH. The jumps are
 * larger than the margin of many accounts, so they cause bad debt although the keeper acts at once.
 * `cashShare` is the share of an asset's deposits that is not lent out. Other reserves do not run out of cash.
 */
const CRISES = {
  crash: CRASH,
  squeeze: SQUEEZE,
  'squeeze-without-interest': { ...SQUEEZE, settings: { ...MARKET.settings, slope1: 0, slope2: 0 }, versions: ['3.6'] },
};

export async function recordCrisis(chain, name) {
  const { seed, jumps, cashShare, settings, versions, strategies } = CRISES[name];
  const draws = new Draws(seed);
  const { accounts, deposits } = generateBook(draws, cashShare);
  const prices = generatePrices(draws, jumps);
  const reserves = mapValues(RESERVES, reserve => ({ ...reserve, ...settings }));

  const runs = [];
  for (const version of versions) {
    await chain.withSnapshot(async () => {
      const aave = await deployAave(chain, version, { reserves });
      const keeper = await deployKeeper(aave);
      const borrowers = await openBook(aave, accounts, deposits);
      for (const strategy of strategies) {
        const answer = await chain.withSnapshot(() => replay(aave, keeper, borrowers, prices, strategy));
        runs.push({ rules: `aave-${version}`, strategy, ...answer });
      }
    });
  }
  return { ...MARKET, settings, stepSeconds: HOUR, deposits, accounts, prices, runs };
}

/** Returns the borrowers by descending debt, and the tokens of a depositor that does not borrow. */
function generateBook(draws, cashShare) {
  const accounts = Array.from({ length: ACCOUNTS }, (_, index) => generateAccount(draws, index));
  const total = (side, symbol) => sum(accounts.map(position => position[side][symbol] ?? 0));
  const deposits = mapValues(INITIAL_PRICES, (_, symbol) => roundInput(1.25 * total('debt', symbol)));

  // One safe account borrows as much as is needed to leave the given share of cash.
  for (const [symbol, share] of Object.entries(cashShare)) {
    const supplied = deposits[symbol] + total('collateral', symbol);
    const borrowed = ((1 - share) * supplied - total('debt', symbol)) * INITIAL_PRICES[symbol];
    accounts.push({ eMode: 0, collateral: toTokens({ DAI: 3 * borrowed }), debt: toTokens({ [symbol]: borrowed }) });
  }
  accounts.sort((a, b) => valueOf(b.debt, INITIAL_PRICES) - valueOf(a.debt, INITIAL_PRICES));
  return { accounts, deposits };
}

/** Of ten accounts, two are loops in e-mode, one is short, one borrows any assets and six borrow stablecoins. */
function generateAccount(draws, index) {
  const size = draws.logUniform(1000, 1e7);
  const kind = index % 10;
  const eMode = kind < 2 ? 1 : 0;
  let collateral;
  let debtShares;
  if (eMode !== 0) {
    collateral = kind === 0 ? { wstETH: size } : { wstETH: size, WBTC: size * draws.uniform(0.05, 0.3) };
    debtShares = { WETH: 1 };
  } else if (kind === 2) {
    collateral = draws.split(size, ['USDC', 'DAI'], 2);
    debtShares = draws.split(1, ['WETH', 'WBTC', 'LINK'], 2);
  } else {
    collateral = draws.split(size, ['WETH', 'WETH', 'WBTC', 'wstETH', 'LINK', 'USDC'], 4);
    debtShares = draws.split(1, kind === 3 ? ['USDC', 'DAI', 'WETH', 'WBTC'] : ['USDC', 'DAI'], 3);
  }

  const usedShare = draws.uniform(eMode === 0 ? 0.5 : 0.85, 0.995);
  const debt = usedShare * weightedValue(collateral, 'loanToValue', eMode);
  return { eMode, collateral: toTokens(collateral), debt: toTokens(mapValues(debtShares, share => share * debt)) };
}

/** Returns the prices at the end of each hour. Stablecoins keep their price. */
function generatePrices(draws, jumps) {
  const logReturns = { WETH: 0, WBTC: 0, wstETH: 0, LINK: 0 };
  const path = [];
  for (let hour = 1; hour <= HOURS; hour++) {
    const jump = symbol => jumps[hour]?.[symbol] ?? 0;
    const common = 0.015 * draws.normal();
    const ether = common + 0.005 * draws.normal() + jump('WETH');
    logReturns.WETH += ether;
    logReturns.wstETH += ether + 0.003 * draws.normal() + jump('wstETH');
    logReturns.WBTC += 0.7 * common + 0.005 * draws.normal() + jump('WBTC');
    logReturns.LINK += 1.2 * common + 0.012 * draws.normal() + jump('LINK');
    path.push(mapValues(logReturns, (logReturn, symbol) => roundInput(INITIAL_PRICES[symbol] * Math.exp(logReturn))));
  }
  return path;
}

/** All collateral is supplied before any debt is taken, because the loans may need it as cash. */
async function openBook(aave, accounts, deposits) {
  const borrowers = accounts.map((position, index) => ({ address: account(1000 + index), ...position }));
  const supplied = Object.fromEntries(Object.entries(deposits).filter(([, amount]) => amount > 0));
  await aave.open(DEPOSITOR, { collateral: supplied });
  await aave.chain.sendAll(
    borrowers.flatMap(({ address, eMode, collateral }) => aave.openTransactions(address, { eMode, collateral })));
  await aave.chain.sendAll(borrowers.flatMap(({ address, debt }) => aave.openTransactions(address, { debt })));
  return borrowers;
}

/**
 * After each change of the prices, the keeper visits the liquidatable accounts by descending initial debt. It starts
 * again until it can do nothing more, because repayments give reserves the cash for further liquidations.
 */
async function replay(aave, keeper, borrowers, path, strategy) {
  const steps = [];
  let prices = INITIAL_PRICES;
  for (const changedPrices of path) {
    prices = { ...prices, ...changedPrices };
    await aave.chain.advanceTime(HOUR);
    await aave.setPrices(changedPrices);
    const results = [];
    let remaining = borrowers;
    let earlierResults;
    do {
      earlierResults = results.length;
      remaining = await keeper.findLiquidatable(remaining);
      for (const borrower of remaining) {
        const result = await keeper.liquidate(borrower, prices, strategy);
        if (result.calls > 0) {
          results.push(result);
        }
      }
    } while (results.length > earlierResults);
    const total = key => roundToCents(sum(results.map(result => result[key])));
    steps.push({ calls: total('calls'), repaid: total('repaid'), writtenOff: total('writtenOff') });
  }
  return { finalBadDebt: roundToCents(await readBadDebt(aave, borrowers, prices)), steps };
}

function roundToCents(value) {
  return Math.round(value * 100) / 100;
}
