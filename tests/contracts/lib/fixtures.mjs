// Deploys our own contracts: tokens, price feeds and Multicall3.
import { ownArtifact } from './artifacts.mjs';
import { fromUnits, toUnits } from './numbers.mjs';

/** The address of Multicall3 on every public chain. */
export const MULTICALL_ADDRESS = '0xcA11bde05977b3631167028862bE2a173976CA11';

/** Deploys a TestToken. The contract has the further members `symbol`, `decimals`, `toUnits` and `fromUnits`. */
export async function deployToken(chain, symbol, decimals) {
  const token = await chain.deploy(ownArtifact('TestToken'), [symbol, decimals]);
  return Object.assign(token, {
    symbol,
    decimals,
    toUnits: amount => toUnits(amount, decimals),
    fromUnits: units => fromUnits(units, decimals),
  });
}

/** Deploys a TestPriceFeed with an initial answer, which is an integer. */
export function deployPriceFeed(chain, answer) {
  return chain.deploy(ownArtifact('TestPriceFeed'), [answer]);
}

/** Installs our Multicall at the address of Multicall3, and mines a block that contains it. */
export async function installMulticall(chain) {
  const artifact = ownArtifact('Multicall');
  await chain.rpc('anvil_setCode', MULTICALL_ADDRESS, artifact.deployedBytecode);
  await chain.rpc('evm_mine');
  return chain.at(artifact, MULTICALL_ADDRESS);
}
