// Deploys Chainlink's proxy and two of its aggregators from the bytecode of @chainlink/contracts.
import { ZeroAddress } from 'ethers';
import { packageArtifact } from './artifacts.mjs';
import { ADMIN } from './chain.mjs';
import { deployToken } from './fixtures.mjs';

function chainlinkArtifact(name) {
  const { abi, evm } = packageArtifact(`@chainlink/contracts/abi/v0.6/${name}.json`).compilerOutput;
  return { abi, bytecode: evm.bytecode.object };
}

/** Deploys an EACAggregatorProxy without an access controller, with an aggregator as its first phase. */
export function deployFeedProxy(chain, aggregator) {
  return chain.deploy(chainlinkArtifact('EACAggregatorProxy'), [aggregator.address, ZeroAddress]);
}

/** Deploys a MockV3Aggregator, whose function updateRoundData writes any round with any time. */
export function deployMockAggregator(chain, decimals) {
  return chain.deploy(chainlinkArtifact('MockV3Aggregator'), [decimals, 0]);
}

/** Deploys a FluxAggregator whose only oracle is ADMIN, who is not paid. */
export async function deployFluxAggregator(chain, { decimals, description, minAnswer, maxAnswer }) {
  const link = await deployToken(chain, 'LINK', 18);
  const payment = 0;
  const timeout = 600;
  const settings = [link.address, payment, timeout, ZeroAddress, minAnswer, maxAnswer, decimals, description];
  const aggregator = await chain.deploy(chainlinkArtifact('FluxAggregator'), settings);
  await aggregator.send('changeOracles', [], [ADMIN], [ADMIN], 1, 1, 0);
  return aggregator;
}
