// Starts a node with Aave 3.6, generated borrowers and a Uniswap v3 pool of WETH and USDC, and prints their addresses.
// The argument is the number of borrowers.
import { deployAave } from '../lib/aave.mjs';
import { startAnvil } from '../lib/anvil.mjs';
import { installMulticall } from '../lib/fixtures.mjs';
import { deployUniswapV3 } from '../lib/uniswap.mjs';
import { fundReserves, openAccounts } from './borrowers.mjs';
import { serve } from './serve.mjs';

const count = Number(process.argv[2] ?? 40);
const chain = await startAnvil();
await installMulticall(chain);

const aave = await deployAave(chain, '3.6');
await fundReserves(aave, 500_000 * count);
await openAccounts(aave, { count, accountsPerBlock: 20 });

// The liquidity is concentrated: three positions cover about 5 %, 20 % and 60 % on each side of the price.
const { WETH, USDC } = aave.reserves;
const uniswap = await deployUniswapV3(chain, WETH.token, USDC.token, { price: WETH.price, fee: 500 });
const tickSpacing = 10;
const { tick } = await uniswap.pool.call('slot0');
const centre = Math.round(Number(tick) / tickSpacing) * tickSpacing;
await uniswap.addLiquidity([500, 2000, 9000].map(width => ({
  lowerTick: centre - width,
  upperTick: centre + width,
  liquidity: 10n ** 18n,
})));

await chain.advanceTime(30 * 86_400);
await serve(chain, { aave: aave.pool.address, pool: uniswap.pool.address });
