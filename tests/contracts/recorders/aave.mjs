// Records single accounts on Aave: liquidations, rates, interest, bad debt, and when the market is open.
import { VARIABLE_RATE, deployAave } from '../lib/aave.mjs';
import { ownArtifact } from '../lib/artifacts.mjs';
import { account, revertReason } from '../lib/chain.mjs';
import { fromUnits, roundToDigits } from '../lib/numbers.mjs';
import { deployKeeper, readBadDebt } from './aave-keeper.mjs';
import { INITIAL_PRICES, MARKET, accountAtHealth, toTokens } from './aave-positions.mjs';
import { DAY, Draws, HOUR, YEAR, mapValues, recordEach } from './support.mjs';

const DEPOSITOR = account(100);
const BORROWER = account(101);
const OTHER_BORROWER = account(102);
const RAY = 10n ** 27n;

export async function recordAave(chain, version) {
  const aave = await deployAave(chain, version);
  const keeper = await deployKeeper(aave);
  return {
    ...MARKET,
    liquidations: await recordEach(chain, liquidationInputs(), input => liquidate(aave, keeper, input)),
    rates: await recordEach(chain, rateInputs(), input => accrueInterest(aave, input)),
    losses: await recordEach(chain, lossInputs(), input => realiseLoss(aave, keeper, input)),
    interruptions: await recordEach(chain, interruptionInputs(version), input => interrupt(aave, keeper, input)),
  };
}

function liquidationInputs() {
  const draws = new Draws(20200312);
  const inputs = [];
  const add = (group, position, options = {}) => inputs.push({ group, ...position, ...options });
  const plain = (health, debt = 1e6) => accountAtHealth(health, { WETH: 1 }, { USDC: debt });
  const loop = (health, debt = 1e6) => accountAtHealth(health, { wstETH: 1 }, { WETH: debt }, 1);
  const drawHealth = index => (index % 2 === 0 ? draws.uniform(0.75, 0.95) : draws.uniform(0.95, 1));

  for (let i = 0; i < 40; i++) {
    add('one pair', plain(drawHealth(i), draws.logUniform(5000, 3e7)));
  }
  for (const health of [1.00001, 0.99999, 0.95001, 0.94999]) {
    add('one pair', plain(health));
  }
  for (let i = 0; i < 12; i++) {
    add('e-mode', loop(drawHealth(i), draws.logUniform(5000, 3e7)));
  }
  for (const cash of [0, 50, 200, 2000]) {
    add('collateral lent out', plain(0.97), { cash: { WETH: cash } });
    add('collateral lent out', plain(0.8), { cash: { WETH: cash } });
  }
  add('collateral lent out', accountAtHealth(0.9, { LINK: 1, WETH: 1 }, { USDC: 1e6 }), { cash: { LINK: 10_000 } });
  for (const health of [0.975, 0.97, 0.965, 0.961, 0.958, 0.955]) {
    add('repeated calls', loop(health));
  }
  for (const health of [0.99, 0.97, 0.955, 0.94]) {
    add('two-step keeper', plain(health), { strategy: 'two-step' });
  }
  add('two-step keeper', loop(0.97), { strategy: 'two-step' });

  add('several assets', accountAtHealth(0.9, { WETH: 1, LINK: 1 }, { USDC: 1e6 }));
  add('several assets', accountAtHealth(0.97, { WETH: 1 }, { USDC: 5e5, DAI: 5e5 }));
  add('several assets', accountAtHealth(0.97, { wstETH: 4, LINK: 1 }, { WETH: 1e6 }, 1));
  add('several assets', {
    account: { eMode: 0, collateral: toTokens({ WETH: 8e5, USDC: 8e5 }), debt: toTokens({ DAI: 1e6 }) },
    prices: { WETH: 1000 },
  });
  const mixed = (health, debt) =>
    accountAtHealth(health, draws.split(1, ['WETH', 'wstETH', 'LINK'], 4), draws.split(debt, ['USDC', 'DAI'], 3));
  for (let i = 0; i < 30; i++) {
    add('several assets', mixed(drawHealth(i), draws.logUniform(5e4, 3e7)));
  }

  for (const debt of [1050, 1700, 1990, 2010, 2500]) {
    for (const health of [0.99, 0.96, 0.9, 0.8]) {
      add('small positions', plain(health, debt));
    }
  }
  for (const health of [0.99, 0.97, 0.961]) {
    add('small positions', loop(health, 2050));
    add('small positions', loop(health, 9000));
  }
  for (let i = 0; i < 24; i++) {
    add('small positions', mixed(drawHealth(i), draws.logUniform(1500, 10_000)));
  }
  return inputs;
}

/** Opens an account with ample deposits of its debts, and returns it in the form that the keeper takes. */
async function openAccount(aave, position) {
  const deposits = mapValues(position.debt, amount => 10 * amount);
  await aave.chain.sendAll([
    ...aave.openTransactions(DEPOSITOR, { collateral: deposits }),
    ...aave.openTransactions(BORROWER, position),
  ]);
  return { address: BORROWER, ...position };
}

/** `cash` is the number of tokens that remain in a collateral's reserve after another account has borrowed the rest. */
async function liquidate(aave, keeper, { account: position, prices, cash = {}, strategy }) {
  const borrower = await openAccount(aave, position);
  for (const [symbol, remaining] of Object.entries(cash)) {
    const { token, aToken } = aave.reserves[symbol];
    const excess = (await token.call('balanceOf', aToken.address)) - token.toUnits(remaining);
    if (excess > 0n) {
      await aave.supply(OTHER_BORROWER, 'DAI', 1e9);
      await aave.pool.sendFrom(OTHER_BORROWER, 'borrow', token.address, excess, VARIABLE_RATE, 0, OTHER_BORROWER);
    } else {
      await aave.supply(DEPOSITOR, symbol, token.fromUnits(-excess));
    }
  }
  await aave.setPrices(prices);

  const health = await aave.healthFactor(BORROWER);
  const allPrices = { ...INITIAL_PRICES, ...prices };
  const result = await keeper.liquidate(borrower, allPrices, strategy);
  const badDebt = await readBadDebt(aave, [borrower], allPrices);
  return mapValues({ health, ...result, badDebt }, value => roundToDigits(value, 13));
}

function rateInputs() {
  const deposits = 1e8;
  return [0.05, 0.3, 0.8, 0.81, 0.9, 0.999].map(utilisation => ({
    deposits,
    account: { eMode: 0, collateral: { WETH: 1e6 }, debt: { USDC: Math.round(utilisation * deposits) } },
    seconds: [12, HOUR, DAY, YEAR],
  }));
}

/** Returns the rates of USDC, and the relative growth of its debts after each period without a transaction. */
async function accrueInterest(aave, { deposits, account: position, seconds }) {
  await aave.supply(DEPOSITOR, 'USDC', deposits);
  await aave.open(BORROWER, position);
  const rates = await readRates(aave);
  const growth = [];
  for (const period of seconds) {
    await aave.chain.withSnapshot(async () => {
      await aave.chain.advanceTime(period);
      const index = await aave.pool.call('getReserveNormalizedVariableDebt', aave.reserves.USDC.token.address);
      growth.push(fromUnits(index - RAY, 27));
    });
  }
  return { ...rates, growth };
}

async function readRates(aave) {
  const data = await aave.pool.call('getReserveData', aave.reserves.USDC.token.address);
  return {
    borrowRate: fromUnits(data.currentVariableBorrowRate, 27),
    supplyRate: fromUnits(data.currentLiquidityRate, 27),
  };
}

function lossInputs() {
  return [1e8, 3e8].map(safeDebt => ({
    deposits: 4e8,
    account: { eMode: 0, collateral: { WETH: 50_000 }, debt: { USDC: 8e7 } },
    safeAccount: { eMode: 0, collateral: { WETH: 1e6 }, debt: { USDC: safeDebt } },
    prices: { WETH: 1000 },
    seconds: DAY,
  }));
}

/** Liquidates an insolvent account. Returns its bad debt, the rates afterwards, and the bad debt after a period. */
async function realiseLoss(aave, keeper, { deposits, account: position, safeAccount, prices, seconds }) {
  await aave.supply(DEPOSITOR, 'USDC', deposits);
  await aave.open(BORROWER, position);
  await aave.open(OTHER_BORROWER, safeAccount);
  await aave.setPrices(prices);
  const borrower = { address: BORROWER, ...position };
  const allPrices = { ...INITIAL_PRICES, ...prices };
  await keeper.liquidate(borrower, allPrices);
  const badDebt = await readBadDebt(aave, [borrower], allPrices);
  const rates = await readRates(aave);

  await aave.chain.advanceTime(seconds);
  return { badDebt, ...rates, laterBadDebt: await readBadDebt(aave, [borrower], allPrices) };
}

/** `elapsed` is the time since the end of a pause or an outage, or since the last update of a silent feed. */
function interruptionInputs(version) {
  const pauseGrace = version === '3.0' ? 0 : HOUR;
  const interruptions = [
    { event: 'silent feed', elapsed: 30 * DAY },
    { event: 'chain outage', elapsed: 600 },
    { event: 'chain outage', elapsed: HOUR + 600 },
    { event: 'pause', elapsed: 0 },
    { event: 'pause', elapsed: 600 },
    { event: 'pause', elapsed: HOUR + 600 },
  ];
  return interruptions.flatMap(interruption =>
    [0.97, 0.85].map(health => ({
      ...interruption,
      sentinelGrace: HOUR,
      pauseGrace,
      ...accountAtHealth(health, { WETH: 1 }, { USDC: 1e6 }),
    })));
}

/** Returns whether borrowing and liquidating are possible. If no time has elapsed, a pause is still in force. */
async function interrupt(aave, keeper, { event, elapsed, sentinelGrace, pauseGrace, account: position, prices }) {
  const { chain, configurator, provider } = aave;
  const sequencer = await chain.deploy(ownArtifact('TestSequencerFeed'));
  const sentinel = await aave.deploy('PriceOracleSentinel', provider.address, sequencer.address, sentinelGrace);
  await provider.send('setPriceOracleSentinel', sentinel.address);
  const borrower = await openAccount(aave, position);
  await aave.supply(OTHER_BORROWER, 'WETH', 100);
  await aave.setPrices(prices);

  if (event === 'chain outage') {
    await sequencer.send('setDown', true);
    await chain.advanceTime(HOUR);
    await sequencer.send('setDown', false);
  } else if (event === 'pause') {
    await configurator.send('setPoolPause(bool)', true);
    await chain.advanceTime(HOUR);
    if (elapsed > 0 && pauseGrace > 0) {
      await configurator.send('setPoolPause(bool,uint40)', false, pauseGrace);
    } else if (elapsed > 0) {
      await configurator.send('setPoolPause(bool)', false);
    }
  }
  await chain.advanceTime(elapsed);

  const canBorrow = (await revertReason(() => aave.borrow(OTHER_BORROWER, 'USDC', 1000))) === null;
  const { calls } = await keeper.liquidate(borrower, { ...INITIAL_PRICES, ...prices });
  return { canBorrow, canLiquidate: calls > 0 };
}
