// Tests a monitor on three silos with Redis and Aave on anvil. It needs a Release build, redis-server and install.sh.
//
// A large borrower levers up and repays in turn. Each change must reach the monitor and cause a signed alert, also when
// the silo of a grain is killed during a refresh, a run or a delivery, and when Redis is killed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { deployAave } from '../lib/aave.mjs';
import { startAnvil } from '../lib/anvil.mjs';
import { account } from '../lib/chain.mjs';
import { installMulticall } from '../lib/fixtures.mjs';
import { Cluster, waitFor } from './cluster.mjs';
import { OutsideServers } from './outside.mjs';

const WHALE = account(100);
const EXTRA_DEBT = 7_000_000;
const VARIABLE_RATE = 2;

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'scenariogrid-monitoring-'));
const chain = await startAnvil();
const outside = new OutsideServers(chain.url);
const cluster = new Cluster(folder, silo => outside.getConnections(silo));
const seenEntries = new Map();
const seenSnapshots = new Map();
let startedSilos = 0;
let aave;

try {
  await run();
  console.log('No snapshot, history entry or alert was lost.');
} catch (error) {
  console.error(error, [...seenEntries.values()]);
  cluster.readLogs().forEach(([name, text]) => console.error(`== ${name}\n${text.slice(-5000)}`));
  process.exitCode = 1;
}
process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
await chain.stop();
process.exit();

async function run() {
  aave = await deployLender();
  await outside.start();
  await cluster.startRedis();
  await restoreSilos();

  await runCommand(0, 'instance', 'refresh', 'aave', '--endpoint', 'local', '--kind', 'aave-v3', '--every', '2s',
    '--address', aave.pool.address);
  const campaign = fileURLToPath(new URL('campaign.yaml', import.meta.url));
  await runCommand(0, 'monitor', 'add', campaign, '--name', 'live', '--webhook', 'team');
  await waitForEvaluation('pass', 0);
  await runCommand(0, 'monitor', 'show', 'live');

  const alert = await change('without a fault', 'fail');
  assert.match(alert.payload.text, /health[^\n]*below 1\.05 rose from/i);
  await runCommand(99, 'monitor', 'show', 'live');
  await waitFor('the full sweep', async () => (await readHistory()).some(entry => entry.kind === 'sweep'));

  await change('the silo of the instance is killed during a refresh', 'pass', () =>
    outside.trap('node', 'eth_call', silo => cluster.kill(silo)));
  await change('the silo of the monitor is killed as the snapshot arrives', 'fail', killMonitorAfterNextSnapshot);

  let droppedId;
  await change('the silo of the monitor is killed during a delivery', 'pass', () =>
    outside.trap('alerts', '"state":"pass"', (silo, headers) => {
      droppedId = headers['webhook-id'];
      return cluster.kill(silo);
    }));
  assert.ok(outside.alerts.some(({ id }) => id === droppedId), 'The dropped alert was not sent again with its id.');

  await change('Redis is killed during a delivery', 'fail', () =>
    outside.trap('alerts', '"state":"fail"', async () => {
      await cluster.kill('redis');
      await cluster.startRedis();
    }));

  await waitForAllAlerts();
  for (const [name, text] of cluster.readLogs()) {
    assert.ok(!text.includes(outside.urlKey) && !text.includes(outside.signingKey), `${name} contains a secret.`);
  }
}

/** Deploys Aave with four small borrowers and a large one, whose health factor is 8. */
async function deployLender() {
  await installMulticall(chain);
  const market = await deployAave(chain, '3.6');
  await market.supply(account(101), 'USDC', 20_000_000);
  await market.open(WHALE, { collateral: { WETH: 5000 }, debt: { USDC: 1_000_000 } });
  for (let index = 1; index <= 4; index++) {
    await market.open(account(101 + index), { collateral: { WETH: 10 * index }, debt: { USDC: 5000 * index } });
  }

  // The age of the data is measured from the time of its block.
  await chain.advanceTime(Math.floor(Date.now() / 1000) - (await chain.now()));
  return market;
}

/** Changes the large borrower's debt so that the monitor must reach a state, and returns the alert for that state. */
async function change(description, state, injectFault = async () => {}) {
  console.log(`== ${state}: ${description}`);
  const lastEntry = (await readHistory())[0].number;
  const fault = injectFault();
  const { token } = aave.reserves.USDC;
  await (state === 'fail'
    ? aave.borrow(WHALE, 'USDC', EXTRA_DEBT)
    : aave.pool.sendFrom(WHALE, 'repay', token.address, token.toUnits(EXTRA_DEBT), VARIABLE_RATE, WHALE));
  const block = await chain.blockNumber();

  const entry = await waitForEvaluation(state, block);
  assert.ok(entry.number > lastEntry);
  const alert = await waitFor('the alert', () => outside.alerts.find(({ id }) => id === entry.alerts[0].id));
  await fault;
  await restoreSilos();
  await checkSnapshots();
  console.log(alert.payload.text);
  return alert;
}

async function killMonitorAfterNextSnapshot() {
  const getVersion = async () => (await cluster.get('/instances/aave')).latest.version;
  const version = Math.max(...seenSnapshots.keys());
  const host = await waitFor('the gauges of the monitor', async () => {
    const metrics = await Promise.all(cluster.silos.map(silo => cluster.getText(silo, '/metrics')));
    return cluster.silos.find((_, index) => metrics[index]?.includes('monitor="live"'));
  });
  await waitFor('the next snapshot', async () => (await getVersion()) > version);
  await cluster.kill(host);
}

/** Waits for the first entry with a state whose result rests on data from a block or later. */
function waitForEvaluation(state, block) {
  return waitFor(`the state ${state}`, async () => {
    const entries = (await readHistory()).reverse();
    const evaluation = entries.find(entry => entry.kind === 'evaluation' && entry.inputs[0].block >= block);
    if (evaluation) {
      assert.equal(evaluation.runStatus, state);
    }
    return evaluation && entries.find(entry => entry.number >= evaluation.number && entry.state === state);
  });
}

/** Returns the history, newest first, after checking that it has no gap and still has every entry seen before. */
async function readHistory() {
  const { entries } = await cluster.get('/monitors/live/history?count=500');
  assert.deepEqual(entries.map(entry => entry.number), entries.map((_, index) => entries.length - index));
  assert.ok(entries.length >= seenEntries.size, 'A history entry was lost.');
  for (const { number, time, kind, state, reason, run } of entries) {
    const facts = { number, time, kind, state, reason, run };
    assert.deepEqual(facts, seenEntries.get(number) ?? facts);
    seenEntries.set(number, facts);
  }
  return entries;
}

async function checkSnapshots() {
  const snapshots = await cluster.get('/instances/aave/snapshots');
  const hashes = new Map(snapshots.map(({ version, hash }) => [version, hash]));
  seenSnapshots.forEach((hash, version) => assert.equal(hashes.get(version), hash, `Snapshot ${version} was lost.`));
  for (const [version, hash] of hashes) {
    assert.equal((await cluster.get(`/instances/aave/snapshot?version=${version}`)).summary.hash, hash);
    seenSnapshots.set(version, hash);
  }
}

/** Checks that every change of state after the first result has an alert, and waits until all have arrived. */
async function waitForAllAlerts() {
  const entries = await readHistory();
  for (const entry of entries.filter(({ state, previousState }) => ![state, 'pending'].includes(previousState))) {
    assert.equal(entry.alerts.length, 1, `Entry ${entry.number} has no alert.`);
  }
  const ids = entries.flatMap(entry => entry.alerts).map(({ id }) => id);
  await waitFor('all alerts', () => ids.every(id => outside.alerts.some(alert => alert.id === id)));
}

/** Starts new silos until three are running. */
async function restoreSilos() {
  const missing = Array.from({ length: 3 - cluster.silos.length }, () => `silo${++startedSilos}`);
  await Promise.all(missing.map(name => cluster.startSilo(name)));
}

async function runCommand(expectedCode, ...commandArguments) {
  const { code, output } = await cluster.runCommand(...commandArguments);
  assert.equal(code, expectedCode, `${commandArguments.join(' ')}:\n${output}`);
}
