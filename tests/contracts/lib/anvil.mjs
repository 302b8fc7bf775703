// Starts and stops anvil, Foundry's local Ethereum node.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { Chain } from './chain.mjs';
import { anvilPackage, packagePath } from './packages.mjs';

/** The time of the first block, in seconds since 1970. */
export const START_TIME = 1_700_000_000;

// Any address can send without a key or a balance. Blocks are mined on request, in the order of sending.
const OPTIONS = [
  ['--host', '127.0.0.1'],
  ['--port', '0'],
  ['--no-mining'],
  ['--order', 'fifo'],
  ['--auto-impersonate'],
  ['--accounts', '1'],
  ['--base-fee', '0'],
  ['--gas-price', '0'],
  ['--disable-min-priority-fee'],
  ['--hardfork', 'cancun'],
  ['--gas-limit', '1000000000'],
  ['--timestamp', String(START_TIME)],
].flat();

/**
 * Starts a node on a free loopback port and returns its Chain, which has the further members `pid` and `stop()`.
 * The node is also stopped when this process exits. Time does not advance unless the caller advances it.
 */
export async function startAnvil(extraOptions = []) {
  const program = packagePath(`${anvilPackage()}/bin/anvil`);
  if (!fs.existsSync(program)) {
    throw new Error(`The package ${anvilPackage()} is not installed. Run tests/contracts/install.sh.`);
  }

  // The node writes the states of old blocks to disk, by default below the home folder.
  const cache = fs.mkdtempSync(path.join(os.tmpdir(), 'anvil-'));
  const options = [...OPTIONS, '--cache-path', cache, ...extraOptions];
  const child = spawn(program, options, { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const kill = () => {
    child.kill('SIGKILL');
    fs.rmSync(cache, { recursive: true, force: true, maxRetries: 3 });
  };
  const exitWithFailure = () => process.exit(1);
  process.once('exit', kill);
  process.once('SIGINT', exitWithFailure);
  process.once('SIGTERM', exitWithFailure);

  const chain = new Chain(await readUrl(child));
  chain.pid = child.pid;
  chain.stop = async () => {
    chain.disconnect();
    kill();
    await exited;
    process.off('exit', kill);
    process.off('SIGINT', exitWithFailure);
    process.off('SIGTERM', exitWithFailure);
  };
  await chain.rpc('anvil_setLoggingEnabled', false);
  await chain.rpc('anvil_setBlockTimestampInterval', 0);
  return chain;
}

/** Runs an action on a new node, and stops the node afterwards. */
export async function withAnvil(action, extraOptions = []) {
  const chain = await startAnvil(extraOptions);
  try {
    return await action(chain);
  } finally {
    await chain.stop();
  }
}

/** Waits until the node prints the port that the operating system has given it. */
function readUrl(child) {
  return new Promise((resolve, reject) => {
    let output = '';
    const onData = chunk => {
      output += chunk;
      const match = /Listening on (127\.0\.0\.1:\d+)\s/.exec(output);
      if (match) {
        child.stdout.off('data', onData);
        resolve(`http://${match[1]}`);
      }
    };
    child.stdout.on('data', onData);
    child.once('error', reject);
    child.once('exit', code => reject(new Error(`anvil exited with code ${code} before it listened.`)));
  });
}
