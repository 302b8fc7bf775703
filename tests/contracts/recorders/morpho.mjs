// Records liquidations, interest and a silent feed on Morpho Blue, for WETH against USDC.
import { ADMIN, account, revertReason } from '../lib/chain.mjs';
import { deployToken } from '../lib/fixtures.mjs';
import { createMorphoMarket, deployMorpho } from '../lib/morpho.mjs';
import { roundToDigits } from '../lib/numbers.mjs';
import { DAY, Draws, HOUR, YEAR, mapValues, recordEach, roundInput } from './support.mjs';

const DEPOSITOR = account(100);
const BORROWER = account(101);
const OTHER_BORROWER = account(102);
const INITIAL_PRICE = 2000;

export async function recordMorpho(chain) {
  const morpho = await deployMorpho(chain);
  const loanToken = await deployToken(chain, 'USDC', 6);
  const collateralToken = await deployToken(chain, 'WETH', 18);
  await loanToken.send('mint', ADMIN, loanToken.toUnits(1e12));

  // Each case has a market of its own, with one depositor and one borrower.
  const record = (inputs, findAnswer) => recordEach(chain, inputs, async input => {
    const { lltv, borrowRate, deposits, collateral, debt } = input;
    const settings = { loanToken, collateralToken, lltv, price: INITIAL_PRICE, borrowRate };
    const market = await createMorphoMarket(morpho, settings);
    await market.supply(DEPOSITOR, deposits);
    await market.open(BORROWER, { collateral, debt });
    return findAnswer(market, input);
  });
  return {
    initialPrice: INITIAL_PRICE,
    liquidations: await record(liquidationInputs(), liquidate),
    rates: await record(rateInputs(), accrueInterest),
    silentFeeds: await record([{ ...positionAtHealth(0.86, 0.97, 1e6), elapsed: 30 * DAY }], waitWithoutUpdate),
  };
}

/** Returns a position that opens with a health factor of 1.3, and the price at which it has the given one. */
function positionAtHealth(lltv, health, debt) {
  const openingHealth = 1.3;
  return {
    lltv,
    deposits: roundInput(2 * debt),
    collateral: roundInput((openingHealth * debt) / lltv / INITIAL_PRICE),
    debt: roundInput(debt),
    price: roundInput((INITIAL_PRICE * health) / openingHealth),
  };
}

function liquidationInputs() {
  const draws = new Draws(20240104);
  return [0.385, 0.625, 0.77, 0.86, 0.915, 0.945, 0.98].flatMap(lltv =>
    [1.00001, 0.99999, 0.97, 0.9, 0.7, 0.4].map(health => positionAtHealth(lltv, health, draws.logUniform(1000, 3e7))));
}

/** Repays the whole debt. If the collateral does not suffice for that, it seizes all the collateral. */
async function liquidate(market, { deposits, price }) {
  const { morpho, parameters, loanToken, collateralToken } = market;
  await market.setPrice(price);
  const position = await morpho.call('position', market.id, BORROWER);

  let receipt;
  for (const [seized, repaidShares] of [[0, position.borrowShares], [position.collateral, 0]]) {
    await revertReason(async () => {
      receipt ??= await morpho.send('liquidate', parameters, BORROWER, seized, repaidShares, '0x');
    });
  }
  if (!receipt) {
    return { repaid: 0, received: 0, badDebt: 0, depositLoss: 0 };
  }

  const [event] = morpho.events(receipt, 'Liquidate');
  const { totalSupplyAssets } = await morpho.call('market', market.id);
  const answer = {
    repaid: loanToken.fromUnits(event.repaidAssets),
    received: collateralToken.fromUnits(event.seizedAssets) * price,
    badDebt: loanToken.fromUnits(event.badDebtAssets),
    depositLoss: 1 - loanToken.fromUnits(totalSupplyAssets) / deposits,
  };
  return mapValues(answer, value => roundToDigits(value, 13));
}

function rateInputs() {
  const position = { lltv: 0.86, deposits: 2e10, collateral: 1e8, debt: 1e10 };
  return [0.02, 0.1, 0.8].map(borrowRate => ({ ...position, borrowRate, seconds: [12, HOUR, DAY, YEAR] }));
}

/** Returns the relative growth of the debt after each period without a transaction. */
async function accrueInterest({ morpho, id, parameters, loanToken }, { debt, seconds }) {
  const growth = [];
  for (const period of seconds) {
    await morpho.chain.withSnapshot(async () => {
      await morpho.chain.advanceTime(period);
      await morpho.send('accrueInterest', parameters);
      const { totalBorrowAssets } = await morpho.call('market', id);
      growth.push(loanToken.fromUnits(totalBorrowAssets - loanToken.toUnits(debt)) / debt);
    });
  }
  return { growth };
}

async function waitWithoutUpdate(market, { price, elapsed }) {
  const { morpho, parameters, collateralToken } = market;
  await market.setPrice(price);
  await morpho.chain.advanceTime(elapsed);
  const succeeds = async action => (await revertReason(action)) === null;
  const seized = collateralToken.toUnits(1);
  return {
    canBorrow: await succeeds(() => market.open(OTHER_BORROWER, { collateral: 100, debt: 1000 })),
    canLiquidate: await succeeds(() => morpho.send('liquidate', parameters, BORROWER, seized, 0, '0x')),
  };
}
