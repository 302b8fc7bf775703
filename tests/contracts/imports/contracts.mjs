// Starts a node with Uniswap pools, Safes, governors and a Chainlink feed for the tests of the importers.
// Prints one line of JSON with their addresses, the results of real swaps and the answers of the feed.
import { startAnvil } from '../lib/anvil.mjs';
import { ownArtifact } from '../lib/artifacts.mjs';
import { ADMIN, account, revertReason } from '../lib/chain.mjs';
import { deployFeedProxy, deployFluxAggregator, deployMockAggregator } from '../lib/chainlink.mjs';
import { deployToken, installMulticall } from '../lib/fixtures.mjs';
import { deployGovernor, deployGovernorAlpha, deploySafe } from '../lib/governance.mjs';
import { createRandom, toUnits } from '../lib/numbers.mjs';
import { deployUniswapV2, deployUniswapV3 } from '../lib/uniswap.mjs';
import { serve } from './serve.mjs';

const BLOCK_TIME = 12;
const HOUR = 3600;
const DAY = 24 * HOUR;
const MAX_TICK = 887_272;

/** The sizes of the swaps, as shares of the pool's balance of the token that is sold. */
const SWAP_SHARES = [0.001, 0.05, 0.5, 3];

const chain = await startAnvil();
await installMulticall(chain);
const random = createRandom(7);
const weth = await deployToken(chain, 'WETH', 18);
const usdc = await deployToken(chain, 'USDC', 6);
const wbtc = await deployToken(chain, 'WBTC', 8);

const description = {
  token: weth.address,
  feed: await createFeed(),
  pair: await createPair(),
  dollarPool: await createPool(weth, usdc, { price: 2000, fee: 500 }, 10n ** 16n),
  etherPool: await createPool(wbtc, weth, { price: 30, fee: 3000 }, 10n ** 15n),
  ...(await createSafes()),
  ...(await createGovernors()),
};

// The importer measures the block time over the last 10,000 blocks, or from block 1 if there are fewer.
await chain.advanceTime(BLOCK_TIME);
const firstBlock = await chain.rpc('eth_getBlockByNumber', '0x1', false);
const blockTime = ((await chain.now()) - Number(firstBlock.timestamp)) / ((await chain.blockNumber()) - 1);
await serve(chain, { ...description, blockTime });

/** Sells several amounts of each token, each time from the same state. `sell` returns the base units received. */
async function recordSwaps(pool, base, quote, sell) {
  const swaps = [];
  for (const [sold, bought] of [[base, quote], [quote, base]]) {
    for (const share of SWAP_SHARES) {
      const amount = Number((share * sold.fromUnits(await sold.call('balanceOf', pool.address))).toFixed(6));
      const received = await chain.withSnapshot(() => sell(sold, amount));
      swaps.push({ isSale: sold === base, amount, received: bought.fromUnits(received) });
    }
  }
  return swaps;
}

async function createPair() {
  const { pair, token0 } = await deployUniswapV2(chain, weth, 5000, usdc, 10_000_000);
  const sell = async (token, amount) => {
    const [reserve0, reserve1] = await pair.call('getReserves');
    const [reserveIn, reserveOut] = token === token0 ? [reserve0, reserve1] : [reserve1, reserve0];
    const input = token.toUnits(amount);
    const output = (997n * input * reserveOut) / (1000n * reserveIn + 997n * input);
    const swap = units => pair.send('swap', ...(token === token0 ? [0, units] : [units, 0]), ADMIN, '0x');
    await token.send('mint', pair.address, input);
    if ((await revertReason(() => swap(output + 1n))) === null) {
      throw new Error('The pair pays more than the calculated output.');
    }
    await swap(output);
    return output;
  };
  return { address: pair.address, swaps: await recordSwaps(pair, weth, usdc, sell) };
}

/** Creates a v3 pool with one full-range position and 40 random ones, and moves its price away from the first. */
async function createPool(base, quote, settings, typicalLiquidity) {
  const market = await deployUniswapV3(chain, base, quote, settings);
  const spacing = Number(await market.pool.call('tickSpacing'));
  const centre = Number((await market.pool.call('slot0')).tick);
  const align = tick => Math.trunc(tick / spacing) * spacing;
  const positions = [{ lowerTick: align(-MAX_TICK), upperTick: align(MAX_TICK), liquidity: 5n * typicalLiquidity }];
  for (let count = 0; count < 40; count++) {
    const lowerTick = align(centre - 7000 + 9000 * random());
    const upperTick = lowerTick + spacing + align(6000 * random());
    positions.push({ lowerTick, upperTick, liquidity: typicalLiquidity * BigInt(Math.ceil(9 * random())) });
  }
  await market.addLiquidity(positions);
  await market.movePriceTo(0.97 * settings.price);

  const sell = async (token, amount) => {
    const { amount0, amount1 } = await market.sell(token, amount);
    return token === market.token0 ? -amount1 : -amount0;
  };
  return { address: market.pool.address, swaps: await recordSwaps(market.pool, base, quote, sell) };
}

async function createSafes() {
  const accounts = (first, count) => Array.from({ length: count }, (_, index) => account(first + index));
  const plain = await deploySafe(chain, accounts(100, 5), 3);
  const extended = await deploySafe(chain, [plain.address, ...accounts(200, 11)], 9);
  const modules = accounts(300, 12);
  const guard = await chain.deploy(ownArtifact('TestGovernance', 'TestGuard'));
  await chain.sendAll([
    ...modules.map(module => extended.transaction(extended.address, 'enableModule', module)),
    extended.transaction(extended.address, 'setGuard', guard.address),
  ]);
  return {
    safe: { address: plain.address },
    extendedSafe: { address: extended.address, modules, guard: guard.address },
    safeSingleton: plain.singleton.address,
  };
}

async function createGovernors() {
  const create = async settings => {
    const { governor, timelock, token } = await deployGovernor(chain, settings);
    await token.send('mint', ADMIN, toUnits(8_000_000, 18));
    await token.send('mint', timelock.address, toUnits(2_000_000, 18));
    return { address: governor.address };
  };
  const alpha = await deployGovernorAlpha(chain, 2 * DAY);
  await alpha.token.send('transfer', alpha.timelock.address, toUnits(400_000_000, 18));
  return {
    blockGovernor: await create({ countsSeconds: false, votingDelay: 72, votingPeriod: 504, timelockDelay: DAY }),
    timeGovernor: await create({ countsSeconds: true, votingDelay: HOUR, votingPeriod: 3 * DAY, timelockDelay: HOUR }),
    alphaGovernor: { address: alpha.governor.address },
  };
}

/** Simulates a feed with a heartbeat of an hour and a deviation threshold of 0.5 %, at a volatility of 60 %/yr. */
function simulateAnswers(start, end) {
  const stepDeviation = 0.6 * Math.sqrt(BLOCK_TIME / (365 * DAY));
  const answers = [{ time: start, price: 2000 }];
  let price = 2000;
  for (let time = start + BLOCK_TIME; time <= end; time += BLOCK_TIME) {
    price *= Math.exp(stepDeviation * Math.sqrt(12) * (random() - 0.5));
    const last = answers.at(-1);
    if (Math.abs(price / last.price - 1) >= 0.005 || time - last.time >= HOUR) {
      answers.push({ time, price: Number(price.toFixed(4)) });
    }
  }
  return answers;
}

/** Creates a feed with two phases. The first has other decimals, lacks one round and overlaps the second. */
async function createFeed() {
  const switchTime = await chain.now();
  const answers = simulateAnswers(switchTime - 7 * DAY, switchTime + 2 * DAY);
  const oldAnswers = answers.filter(answer => answer.time <= switchTime);
  const newAnswers = answers.slice(oldAnswers.length);
  const lateAnswer = { time: newAnswers[1].time, price: 1 };

  const mock = await deployMockAggregator(chain, 18);
  const missingRound = 64;
  await chain.sendAll([...oldAnswers, lateAnswer].map(({ time, price }, index) => {
    const round = index + (index + 1 < missingRound ? 1 : 2);
    return mock.transaction(ADMIN, 'updateRoundData', round, toUnits(price, 4) * 10n ** 14n, time, time);
  }));
  const proxy = await deployFeedProxy(chain, mock);

  const limits = { minAnswer: toUnits(10, 8), maxAnswer: toUnits(1_000_000, 8) };
  const flux = await deployFluxAggregator(chain, { decimals: 8, description: 'ETH / USD', ...limits });
  for (const [index, { time, price }] of newAnswers.entries()) {
    await chain.rpc('evm_setNextBlockTimestamp', time);
    await flux.send('submit', index + 1, toUnits(price, 4) * 10n ** 4n);
  }
  await proxy.send('proposeAggregator', flux.address);
  await proxy.send('confirmAggregator', flux.address);
  return { address: proxy.address, answers };
}
