// Deploys a Safe, OpenZeppelin's Governor and Uniswap's GovernorAlpha, each governor with its timelock.
import { ZeroAddress } from 'ethers';
import { ownArtifact, packageArtifact } from './artifacts.mjs';
import { ADMIN } from './chain.mjs';

/** Deploys a Safe behind its proxy. The contract has the further member `singleton`. */
export async function deploySafe(chain, owners, threshold) {
  const folder = '@safe-global/safe-contracts/build/artifacts/contracts';
  const artifact = packageArtifact(`${folder}/Safe.sol/Safe.json`);
  const singleton = await chain.deploy(artifact);
  const proxyArtifact = packageArtifact(`${folder}/proxies/SafeProxy.sol/SafeProxy.json`);
  const proxy = await chain.deploy(proxyArtifact, [singleton.address]);
  const safe = chain.at(artifact, proxy.address);
  await safe.send('setup', owners, threshold, ZeroAddress, '0x', ZeroAddress, ZeroAddress, 0, ZeroAddress);
  return Object.assign(safe, { singleton });
}

/** Deploys OpenZeppelin's Governor. The timelock is in seconds, and the other periods are in the governor's clock. */
export async function deployGovernor(chain, { countsSeconds, votingDelay, votingPeriod, timelockDelay }) {
  const token = await chain.deploy(ownArtifact('TestGovernance', 'TestVotes'), [countsSeconds]);
  const timelockArtifact = packageArtifact('@openzeppelin/contracts/build/contracts/TimelockController.json');
  const timelock = await chain.deploy(timelockArtifact, [timelockDelay, [], [], ADMIN]);
  const settings = [token.address, timelock.address, votingDelay, votingPeriod];
  const governor = await chain.deploy(ownArtifact('TestGovernance', 'TestGovernor'), settings);
  await timelock.send('grantRole', await timelock.call('PROPOSER_ROLE'), governor.address);
  return { governor, timelock, token };
}

/** Deploys GovernorAlpha with Compound's Timelock and the UNI token, all of which ADMIN holds. */
export async function deployGovernorAlpha(chain, timelockDelay) {
  const artifact = name => packageArtifact(`@uniswap/governance/build/${name}.json`);
  const token = await chain.deploy(artifact('Uni'), [ADMIN, ADMIN, await chain.now()]);
  const timelock = await chain.deploy(artifact('Timelock'), [ADMIN, timelockDelay]);
  const governor = await chain.deploy(artifact('GovernorAlpha'), [timelock.address, token.address]);
  await timelock.sendFrom(timelock.address, 'setPendingAdmin', governor.address);
  await timelock.sendFrom(governor.address, 'acceptAdmin');
  return { governor, timelock, token };
}
