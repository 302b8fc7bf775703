// Records swaps and time-weighted average prices (TWAPs) on Uniswap v2 and v3.
// Prices are in whole quote tokens per base token.
import { ADMIN, revertReason } from '../lib/chain.mjs';
import { deployToken } from '../lib/fixtures.mjs';
import { roundToDigits } from '../lib/numbers.mjs';
import { deployUniswapV2, deployUniswapV3 } from '../lib/uniswap.mjs';
import { Draws, findLargest, recordEach, roundInput } from './support.mjs';

const BLOCK_SECONDS = 12;
const WINDOW_BLOCKS = 50;
const WINDOW_SECONDS = WINDOW_BLOCKS * BLOCK_SECONDS;
const INITIAL_PRICE = 2000;

/** Pools with the decimals of WBTC/WETH and of USDC/WETH. */
const V3_POOLS = [
  { base: 'token0', decimals0: 8, decimals1: 18, price: 20, fee: 3000, seed: 1 },
  { base: 'token1', decimals0: 6, decimals1: 18, price: 2000, fee: 500, seed: 2 },
];

export async function recordUniswapV2(chain) {
  const [base, quote] = await deployOrderedTokens(chain, 18, 18);
  const reserves = { baseReserve: 10_000, quoteReserve: 10_000 * INITIAL_PRICE };
  const { pair } = await deployUniswapV2(chain, base, reserves.baseReserve, quote, reserves.quoteReserve);
  const readSpot = async () => {
    const [baseUnits, quoteUnits] = await pair.call('getReserves');
    return Number(quoteUnits) / Number(baseUnits);
  };

  // The pair has no formula for the output. It accepts any output that keeps its invariant, so the largest is sought.
  const swaps = await recordEach(chain, swapInputs([0.01, 1, 100, 1e4, 1e6], INITIAL_PRICE), async input => {
    const [tokenIn, tokenOut] = input.sellsBase ? [base, quote] : [quote, base];
    const outputs = units => (input.sellsBase ? [0, units] : [units, 0]);
    await tokenIn.send('mint', pair.address, tokenIn.toUnits(input.amountIn));
    const isAccepted = async units =>
      (await revertReason(() => pair.call('swap', ...outputs(units), ADMIN, '0x'))) === null;
    const unitsOut = await findLargest(await tokenOut.call('balanceOf', pair.address), isAccepted);
    await pair.send('swap', ...outputs(unitsOut), ADMIN, '0x');
    return { amountIn: input.amountIn, amountOut: tokenOut.fromUnits(unitsOut), spot: await readSpot() };
  });

  const cumulativePrices = [];
  const twap = await recordTwap(chain, {
    readSpot,
    // Adding one token and calling sync moves the price as a swap does.
    async movePriceTo(price) {
      const [baseUnits, quoteUnits] = (await pair.call('getReserves')).map(Number);
      const missingQuote = baseUnits * price - quoteUnits;
      const [token, units] = missingQuote > 0 ? [quote, missingQuote] : [base, quoteUnits / price - baseUnits];
      await token.send('mint', pair.address, BigInt(Math.round(units)));
      await pair.send('sync');
    },
    async readMean() {
      await pair.send('sync');
      cumulativePrices.push(await pair.call('price0CumulativeLast'));
      const start = cumulativePrices.at(-1 - WINDOW_BLOCKS);
      return start === undefined ? null : Number(cumulativePrices.at(-1) - start) / 2 ** 112 / WINDOW_SECONDS;
    },
  });
  return { fee: 0.003, ...reserves, swaps, twap };
}

export async function recordUniswapV3(chain) {
  const pools = [];
  for (const settings of V3_POOLS) {
    pools.push(await chain.withSnapshot(() => recordV3Swaps(chain, settings)));
  }

  const [base, quote] = await deployOrderedTokens(chain, 18, 18);
  const market = await deployUniswapV3(chain, base, quote, { price: INITIAL_PRICE });
  await market.addLiquidity([{ lowerTick: -887220, upperTick: 887220, liquidity: 10n ** 22n }]);
  await market.pool.send('increaseObservationCardinalityNext', 2 * WINDOW_BLOCKS);
  const twap = await recordTwap(chain, {
    readSpot: () => readV3Spot(market),
    movePriceTo: price => market.movePriceTo(price),
    // The mean tick is rounded down, as in Uniswap's OracleLibrary.consult.
    async readMean() {
      const [ticks] = await market.pool.call('observe', [WINDOW_SECONDS, 0]);
      const meanTick = Math.floor(Number(ticks[1] - ticks[0]) / WINDOW_SECONDS);
      return roundToDigits(Math.exp(meanTick * Math.log1p(0.0001)), 13);
    },
  });
  const emptyingSwaps = [];
  for (const sellsBase of [false, true]) {
    emptyingSwaps.push(await chain.withSnapshot(() => recordEmptyingSwap(chain, sellsBase)));
  }
  return { pools, twap, emptyingSwaps };
}

/** Empties a pool whose only range ends 9 % from the price, and records the mean tick one block later. */
async function recordEmptyingSwap(chain, sellsBase) {
  const [base, quote] = await deployOrderedTokens(chain, 6, 6);
  const market = await deployUniswapV3(chain, base, quote, { price: 1, fee: 500 });
  const position = { lowerTick: -900, upperTick: 900, liquidity: 53n * 10n ** 11n };
  await market.addLiquidity([position]);
  await market.pool.send('increaseObservationCardinalityNext', 2);
  await chain.advanceTime(WINDOW_SECONDS);

  const [tokenIn, tokenOut] = sellsBase ? [base, quote] : [quote, base];
  const event = await market.sell(tokenIn, 5_000_000);
  const change = token => token.fromUnits(token === market.token0 ? event.amount0 : event.amount1);
  await chain.advanceTime(BLOCK_SECONDS);
  const [ticks] = await market.pool.call('observe', [WINDOW_SECONDS, 0]);
  return {
    sellsBase,
    edgeTick: position.upperTick,
    liquidity: String(position.liquidity),
    amountIn: change(tokenIn),
    amountOut: -change(tokenOut),
    closingTick: Number(event.tick),
    meanTick: Number(ticks[1] - ticks[0]) / WINDOW_SECONDS,
  };
}

/** Deploys two tokens of which the first has the lower address, and so becomes token0. */
async function deployOrderedTokens(chain, decimals0, decimals1) {
  for (;;) {
    const token0 = await deployToken(chain, 'TOKEN0', decimals0);
    const token1 = await deployToken(chain, 'TOKEN1', decimals1);
    if (BigInt(token0.address) < BigInt(token1.address)) {
      return [token0, token1];
    }
  }
}

/** Returns a sale of each number of base tokens, and a purchase of the same value. */
function swapInputs(baseAmounts, price) {
  return [
    ...baseAmounts.map(amountIn => ({ sellsBase: true, amountIn })),
    ...baseAmounts.map(amount => ({ sellsBase: false, amountIn: roundInput(amount * price) })),
  ];
}

/** Records swaps in a pool of random positions. The largest swaps use up all liquidity and are filled in part. */
async function recordV3Swaps(chain, { base, decimals0, decimals1, price, fee, seed }) {
  const tokens = await deployOrderedTokens(chain, decimals0, decimals1);
  const [baseToken, quoteToken] = base === 'token0' ? tokens : [...tokens].reverse();
  const market = await deployUniswapV3(chain, baseToken, quoteToken, { price, fee });
  const { sqrtPriceX96, tick } = await market.pool.call('slot0');
  const positions = generatePositions(new Draws(20210505 + seed), Number(tick), await market.pool.call('tickSpacing'));
  await market.addLiquidity(positions);

  const ticks = [];
  const edges = new Set(positions.flatMap(position => [position.lowerTick, position.upperTick]));
  for (const edge of [...edges].sort((a, b) => a - b)) {
    ticks.push({ tick: edge, liquidityNet: String((await market.pool.call('ticks', edge)).liquidityNet) });
  }

  const baseHeld = baseToken.fromUnits(await baseToken.call('balanceOf', market.pool.address));
  const amounts = [1e-4, 0.01, 0.1, 0.3, 0.6, 0.9, 100].map(share => roundToDigits(share * baseHeld, 3));
  const swaps = await recordEach(chain, swapInputs(amounts, price), async ({ sellsBase, amountIn }) => {
    const [tokenIn, tokenOut] = sellsBase ? [baseToken, quoteToken] : [quoteToken, baseToken];
    const event = await market.sell(tokenIn, amountIn);
    const change = token => token.fromUnits(token === market.token0 ? event.amount0 : event.amount1);
    const isCrossed = edge => (edge <= tick) !== (edge <= event.tick);
    return {
      amountIn: change(tokenIn),
      amountOut: -change(tokenOut),
      // Without liquidity, the pool's price moves to the limit of the swap and has no meaning.
      spot: event.liquidity > 0n ? await readV3Spot(market) : null,
      ticksCrossed: [...edges].filter(isCrossed).length,
    };
  });
  return { base, decimals0, decimals1, price, fee: fee / 1e6, sqrtPriceX96: String(sqrtPriceX96), ticks, swaps };
}

/** Returns overlapping positions near the current tick, and a distant one on each side beyond a gap. */
function generatePositions(draws, currentTick, tickSpacing) {
  const spacing = Number(tickSpacing);
  const position = (lowerOffset, upperOffset) => ({
    lowerTick: Math.floor((currentTick + lowerOffset) / spacing) * spacing,
    upperTick: Math.ceil((currentTick + upperOffset) / spacing) * spacing,
    liquidity: BigInt(Math.round(draws.logUniform(1, 1000) * 1000)) * 10n ** 11n,
  });
  const positions = [position(-16_000, -14_000), position(14_000, 16_000)];
  for (let i = 0; i < 100; i++) {
    const centre = draws.uniform(-4000, 4000);
    const halfWidth = draws.logUniform(50, 6000);
    positions.push(position(centre - halfWidth, centre + halfWidth));
  }
  return positions;
}

async function readV3Spot({ pool, baseToken, token0, token1 }) {
  const sqrtPrice = Number((await pool.call('slot0')).sqrtPriceX96) / 2 ** 96;
  const token0Price = (sqrtPrice * sqrtPrice * Number(token0.toUnits(1))) / Number(token1.toUnits(1));
  return baseToken === token0 ? token0Price : 1 / token0Price;
}

/**
 * Moves a pool's price in a random walk, and records each block's closing price and the mean 12 seconds later.
 * The price is tripled for two blocks. In another block it is raised 25-fold and restored within the block.
 */
async function recordTwap(chain, { readSpot, movePriceTo, readMean }) {
  const draws = new Draws(20211102);
  const initialSpot = await readSpot();
  await chain.advanceTime(WINDOW_SECONDS);

  const blocks = [];
  let logReturn = 0;
  for (let block = 0; block < 4 * WINDOW_BLOCKS; block++) {
    logReturn += 0.001 * draws.normal();
    const multiple = block === 80 || block === 81 ? 3 : 1;
    if (block === 140) {
      await movePriceTo(25 * INITIAL_PRICE);
    }
    await movePriceTo(roundInput(multiple * INITIAL_PRICE * Math.exp(logReturn)));
    await chain.advanceTime(BLOCK_SECONDS);
    blocks.push({ spot: await readSpot(), mean: await readMean() });
  }
  return { blockSeconds: BLOCK_SECONDS, windowSeconds: WINDOW_SECONDS, initialSpot, blocks };
}
