// Deploys Uniswap pools from the bytecode of @uniswap/v2-core and @uniswap/v3-core.
// Both versions order the tokens of a pool by address, so the results name them `token0` and `token1`.
import { ownArtifact, packageArtifact } from './artifacts.mjs';
import { ADMIN } from './chain.mjs';

/** The limits of the square root of a v3 price, in Q64.96, between which a swap may end. */
export const MIN_SQRT_PRICE = 4295128740n;
export const MAX_SQRT_PRICE = 1461446703485210103287273052203988822378723970341n;

/** Deploys a v2 pair of two tokens from deployToken, with reserves in whole tokens. */
export async function deployUniswapV2(chain, tokenA, amountA, tokenB, amountB) {
  const artifact = name => packageArtifact(`@uniswap/v2-core/build/${name}.json`);
  const factory = await chain.deploy(artifact('UniswapV2Factory'), [ADMIN]);
  await factory.send('createPair', tokenA.address, tokenB.address);
  const pair = chain.at(artifact('UniswapV2Pair'), await factory.call('getPair', tokenA.address, tokenB.address));
  await chain.sendAll([
    tokenA.transaction(ADMIN, 'mint', pair.address, tokenA.toUnits(amountA)),
    tokenB.transaction(ADMIN, 'mint', pair.address, tokenB.toUnits(amountB)),
    pair.transaction(ADMIN, 'mint', ADMIN),
  ]);
  return { factory, pair, ...orderTokens(tokenA, tokenB) };
}

/** Deploys a v3 pool without liquidity. The price is in whole quote tokens per base token, the fee in millionths. */
export async function deployUniswapV3(chain, baseToken, quoteToken, { price, fee = 3000 }) {
  const artifact = name => packageArtifact(`@uniswap/v3-core/artifacts/contracts/${name}.sol/${name}.json`);
  const factory = await chain.deploy(artifact('UniswapV3Factory'));
  await factory.send('createPool', baseToken.address, quoteToken.address, fee);
  const address = await factory.call('getPool', baseToken.address, quoteToken.address, fee);
  const pool = chain.at(artifact('UniswapV3Pool'), address);
  const trader = await chain.deploy(ownArtifact('UniswapV3Trader'), [address]);

  const market = new UniswapV3Market({ factory, pool, trader, baseToken, quoteToken });
  await pool.send('initialize', market.sqrtPriceX96(price));
  return market;
}

/** A v3 pool with the contracts `factory`, `pool`, `trader`, `baseToken`, `quoteToken`, `token0` and `token1`. */
class UniswapV3Market {
  constructor(contracts) {
    Object.assign(this, contracts, orderTokens(contracts.baseToken, contracts.quoteToken));
  }

  /** Converts whole quote tokens per base token to the pool's representation. */
  sqrtPriceX96(price) {
    const unitPrice = (price * Number(this.quoteToken.toUnits(1))) / Number(this.baseToken.toUnits(1));
    const token1PerToken0 = this.baseToken === this.token0 ? unitPrice : 1 / unitPrice;
    return BigInt(Math.round(Math.sqrt(token1PerToken0) * 2 ** 96));
  }

  /** Adds positions of the form { lowerTick, upperTick, liquidity }, in the pool's own units. */
  addLiquidity(positions) {
    const transactions = positions.map(({ lowerTick, upperTick, liquidity }) =>
      this.trader.transaction(ADMIN, 'mint', lowerTick, upperTick, liquidity));
    return this.pool.chain.sendAll(transactions);
  }

  /** Sells whole tokens to the pool and returns the arguments of its Swap event. */
  async sell(token, amount) {
    const zeroForOne = token === this.token0;
    const limit = zeroForOne ? MIN_SQRT_PRICE : MAX_SQRT_PRICE;
    const receipt = await this.trader.send('swap', zeroForOne, token.toUnits(amount), limit);
    return this.pool.events(receipt, 'Swap')[0];
  }

  /** Trades until the pool has the given price in quote tokens per base token. */
  movePriceTo(price) {
    return this.trader.send('movePriceTo', this.sqrtPriceX96(price));
  }
}

function orderTokens(tokenA, tokenB) {
  const isOrdered = BigInt(tokenA.address) < BigInt(tokenB.address);
  return isOrdered ? { token0: tokenA, token1: tokenB } : { token0: tokenB, token1: tokenA };
}
