// Runs a shared cluster under load, kills and an upgrade, and checks that it can be left alone. See bench/README.md.
import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import { LocalCluster, range, root, sleeperFolder, sleeperPlugin, sum } from './local-cluster.mjs';

const usage = `usage: node bench/soak.mjs [MINUTES]
Runs three owners' monitors, sweeps and what-ifs on three silos for 30 minutes or more. It needs Linux and redis-server.
Environment: TOOL (the folder of ScenarioGrid.Silo.dll), KEEP (keeps the logs even if all checks pass).
Build the solution with -c Release first.`;

const minutes = Number(process.argv[2] ?? 30);
const minute = 60_000;
const priorities = { ann: 'low', bob: 'normal', cid: 'high' };
const owners = Object.keys(priorities);
const siloCount = 3;
const commandLine = join(root, 'src/ScenarioGrid.Cli/bin/Release/net11.0/ScenarioGrid.Cli.dll');
// A further plug-in changes the engine's version, as a new release does.
const newPlugin = join(root, 'tests/ScenarioGrid.TestPlugin/bin/Release/net11.0/ScenarioGrid.TestPlugin.dll');
// The peak of the last quarter may exceed that of the quarter before it by these factors. Running decisions add keys.
const maxGrowth = { siloMiB: 1.04, storeMiB: 1.04, storeKeys: 1.15 };
// The quotas are small, so that they fill in the first minutes.
const settings = {
  workers: 4, 'requests-per-second': 20, 'submits-per-minute': 10, 'retention-days': 0.002, 'min-interval-seconds': 5,
  'table-megabytes-per-owner': 1, 'snapshot-megabytes-per-owner': 1,
};
// The heap limit (768 MiB) and the number of malloc arenas are those of the supplied containers.
const variables = { DOTNET_GCHeapHardLimit: '30000000', MALLOC_ARENA_MAX: '2', SCENARIOGRID_PLUGINS: sleeperPlugin };

const createLender = (name, lending) => `version: 1
campaign: ${name}
seed: 1
paths: 32
scenario:
  horizon: 1h
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 80 %/yr}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 80M USD}
    lending: {${lending}}
  stress:
    - {name: crash, at: 10m, shock: price-jump, market: eth, size: -25 %, fall: 30m, recovery: 0s}
limits: [lending.badDebt.mean < 50M USD]
uncertainties: {}
`;

const createSweep = (seed, cells) => `version: 1
campaign: sweep
seed: ${seed}
paths: 8
scenario:
  horizon: 8d
  tick: 1d
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
    nap: {kind: sleeper, market: eth, sleep: 0.05s}
sweep:
  nap.floor: {from: 2001 USD, to: ${2000 + cells} USD, steps: ${cells}}
`;

const createDecision = seed =>
  readFileSync(join(sleeperFolder, 'serial-decision.yaml'), 'utf8').replace('seed: 1', `seed: ${seed}`);

// Returns about 200 KB of positions, so that five books fill an owner's quotas. Each version has other accounts.
function createBook(version) {
  const rows = range(1600).flatMap(n => {
    const account = `0x${sha256(`${n < 1590 ? 0 : version} ${n}`).slice(0, 40)}`;
    return [`${account},WETH,${10 + n % 7}.000000,0`, `${account},USDC,0,${9000 + 5 * n}.0000`];
  });
  return ['account,asset,supplied,borrowed', ...rows, ''].join('\n');
}

const assets = 'asset,price,follows,threshold,bonus\nWETH,2000,ETH,0.83,0.05\nUSDC,1,USD,0.78,0.045\n';
const sha256 = text => createHash('sha256').update(text).digest('hex');
const isAlive = ({ child }) => !child.killed && child.exitCode === null && child.signalCode === null;

if (!(minutes >= 30) || ![sleeperPlugin, newPlugin].every(existsSync)) {
  console.error(usage);
  process.exit(2);
}

const cluster = new LocalCluster();
const tokens = Object.fromEntries([...owners, 'operator'].map(name => [name, `sg_${randomBytes(32).toString('hex')}`]));
const campaigns = new Map(); // The last known status of each sweep and decision, by id.
const lastSnapshots = {};
const samples = [];
const counts = { snapshots: 0, whatIfs: 0, interruptedWhatIfs: 0, kills: 0, unplannedExits: 0 };
let began;
let lastSeed = 0;

const getMinutes = () => (Date.now() - began) / minute;
const log = text => console.log(`${getMinutes().toFixed(1).padStart(5)} min  ${text}`);

async function send(user, method, path, body) {
  const silos = cluster.silos.filter(isAlive);
  const { http } = silos[Math.floor(Math.random() * silos.length)];
  const isJson = typeof body === 'object';
  const headers = { Authorization: `Bearer ${tokens[user]}`, ...isJson && { 'Content-Type': 'application/json' } };
  const response = await fetch(`${http}/api/v1/${path}`,
    { method, headers, body: isJson ? JSON.stringify(body) : body, signal: AbortSignal.timeout(minute) });
  const text = await response.text();
  if (response.ok) return text;
  const isPermanent = response.status < 500 && response.status !== 429;
  throw Object.assign(new Error(`${method} ${path}: ${response.status} ${text}`), { isPermanent });
}

// Repeats a request that a lost silo has interrupted, as the command line does.
async function request(user, method, path, body) {
  const deadline = Date.now() + 3 * minute;
  while (true) {
    try {
      return JSON.parse(await send(user, method, path, body));
    } catch (error) {
      if (error.isPermanent || Date.now() > deadline) throw error;
      await pause(2000);
    }
  }
}

async function repeat(seconds, step, isDone = () => getMinutes() >= minutes) {
  while (!isDone()) {
    await step();
    await pause(1000 * seconds);
  }
}

// Only the command line converts a book into a table, so it makes the push.
async function pushSnapshot(owner) {
  const cwd = join(cluster.folder, owner);
  const files = {
    'positions.csv': createBook(++counts.snapshots), 'assets.csv': assets, token: tokens[owner],
    'lender.yaml': '{kind: cdp-lending, positions: {file: positions.csv, assets: assets.csv}}',
  };
  mkdirSync(cwd, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text, { mode: 0o600 });
  const addresses = cluster.silos.map(silo => silo.http).join(',');
  const command = [commandLine, 'instance', 'push', 'lender', 'lender.yaml', '--time', 'now', '--cluster', addresses];
  await promisify(execFile)('dotnet', command, { cwd, env: { ...process.env, SCENARIOGRID_TOKEN_FILE: 'token' } });
  lastSnapshots[owner] = (await request(owner, 'GET', 'instances/lender')).latest.version;
}

async function submit(owner, create) {
  const id = `job-${++lastSeed}`;
  await request(owner, 'POST', `campaigns?id=${id}&priority=${priorities[owner]}`, create(lastSeed));
  campaigns.set(id, { owner });
}

// Keeps one campaign of the owner running. One that waits for its old engine has a reason, and does not count.
async function keepBusy(owner) {
  const isRunning = status => status.owner === owner && !status.ended && !status.reason;
  if ([...campaigns.values()].some(isRunning)) return;
  await submit(owner, lastSeed % 4 === 3 ? createDecision : seed => createSweep(seed, 48));
}

async function askWhatIf(owner) {
  const campaign = createLender('question', 'kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, cohorts: 4');
  const cases = [{ 'pool.liquidity': `${10 + counts.whatIfs % 50}M USD` }, { 'lending.debt': '30M USD' }];
  try {
    const events = await send(owner, 'POST', 'what-if', { campaign, cases });
    counts[events.includes('event: end') ? 'whatIfs' : 'interruptedWhatIfs']++;
  } catch (error) {
    if (error.isPermanent) throw error;
    counts.interruptedWhatIfs++;
  }
}

const findSuccessor = status => status.reason?.match(/submitted again for engine \S+ as (\S+)$/)?.[1];

// Records the status of each campaign before retention removes it.
async function observe() {
  const listed = (await request('operator', 'GET', 'campaigns')).campaigns;
  for (const status of listed.filter(({ campaign }) => campaigns.has(campaign))) {
    campaigns.set(status.campaign, status);
    const successor = status.ended && findSuccessor(status);
    if (successor && !campaigns.has(successor)) {
      log(`${status.campaign} was submitted again as ${successor}`);
      campaigns.set(successor, { owner: status.owner });
    }
  }
  return listed;
}

function takeSample() {
  const readMiB = ({ child }) => readFileSync(`/proc/${child.pid}/status`, 'utf8').match(/VmRSS:\s+(\d+)/)?.[1] / 1024;
  const sample = {
    minutes: getMinutes(),
    siloMiB: Math.max(...cluster.silos.filter(isAlive).map(readMiB).filter(Number.isFinite)),
    storeMiB: cluster.readRedis(/used_memory:(\d+)/g) / 2 ** 20,
    storeKeys: cluster.readRedis(/keys=(\d+)/g),
  };
  if (samples.push(sample) % 6 === 1) {
    log(`largest silo ${sample.siloMiB.toFixed(0)} MiB, store ${sample.storeMiB.toFixed(1)} MiB in `
      + `${sample.storeKeys} keys, ${campaigns.size} campaigns, ${counts.whatIfs} what-ifs`);
  }
}

async function replaceSilo(n, signal) {
  const { child } = cluster.silos[n];
  child.kill(signal);
  await child.exited;
  await cluster.startSilo(n, settings, variables);
}

// Kills a silo every three minutes, upgrades once, and restarts any silo that exits. Silo 0 is never killed, so that a
// leak has time to show.
async function operate() {
  let isUpgraded = false;
  await repeat(2, async () => {
    for (const n of range(siloCount).filter(n => !isAlive(cluster.silos[n]))) {
      log(`silo ${n} has exited by itself with ${cluster.silos[n].child.exitCode}`);
      counts.unplannedExits++;
      await cluster.startSilo(n, settings, variables);
    }
    if (!isUpgraded && getMinutes() > minutes / 6) {
      log('upgrade, with a long sweep in progress');
      await submit('ann', seed => createSweep(seed, 300));
      variables.SCENARIOGRID_PLUGINS += delimiter + newPlugin;
      for (const n of range(siloCount)) await replaceSilo(n, 'SIGTERM');
      isUpgraded = true;
    } else if (getMinutes() > 3 * (counts.kills + 1)) {
      const n = 1 + counts.kills++ % 2;
      log(`silo ${n} is killed`);
      await replaceSilo(n, 'SIGKILL');
    }
  });
}

// Returns the monitors that have no result for their last snapshot, and the campaigns of any kind that have not ended.
async function findUnfinished() {
  const running = (await observe()).filter(status => !status.ended).map(status => status.campaign);
  for (const owner of owners) {
    const { lastEvaluation } = await request(owner, 'GET', 'monitors/book');
    if (lastEvaluation?.inputs[0].version !== lastSnapshots[owner]) running.push(`the monitor of ${owner}`);
  }
  return running;
}

function check(isMet, text) {
  console.log(`${isMet ? 'ok  ' : 'FAIL'} ${text}`);
  if (!isMet) process.exitCode = 1;
}

function report(unfinished) {
  for (const figure of Object.keys(maxGrowth)) {
    const getQuarter = sample => Math.min(3, Math.floor(4 * sample.minutes / minutes));
    const peaks = range(4).map(n => Math.max(...samples.filter(s => getQuarter(s) === n).map(s => s[figure])));
    check(peaks[3] <= maxGrowth[figure] * peaks[2],
      `${figure} levels off: ${peaks.map(peak => peak.toFixed(1)).join(', ')}`);
  }
  const statuses = [...campaigns.values()];
  const completed = statuses.filter(status => status.state === 'completed');
  const replaced = statuses.filter(findSuccessor);
  check(completed.length + replaced.length === statuses.length,
    `of ${statuses.length} campaigns, ${completed.length} completed and ${replaced.length} were submitted again`);
  check(replaced.length > 0, 'the upgrade interrupted a campaign');
  check(completed.every(status => status.failed === 0), `none of ${sum(completed.map(s => s.done))} cells failed`);
  check(unfinished.length === 0, `every run has ended, and every last snapshot has a result ${unfinished.join(', ')}`);
  check(counts.whatIfs > 4 * counts.interruptedWhatIfs, `most what-ifs were answered: ${JSON.stringify(counts)}`);
  check(counts.unplannedExits === 0, 'no silo exited by itself');
}

const getRole = name => owners.includes(name) ? 'submitter' : 'operator';
const lines = Object.keys(tokens).map(name => `${name} ${getRole(name)} ${sha256(tokens[name])} 2999-01-01T00:00:00Z\n`);
writeFileSync(join(cluster.folder, 'tokens'), lines.join(''), { mode: 0o600 });
console.log(`logs: ${cluster.folder}`);
for (const n of range(siloCount)) await cluster.startSilo(n, settings, variables);
began = Date.now();
for (const owner of owners) {
  await pushSnapshot(owner);
  const text = createLender('book', 'from: lender, oracles: {ETH: feed}, routers: {ETH: pool}');
  await request(owner, 'PUT', 'monitors/book', text);
}

const load = owners.flatMap(owner => [
  repeat(30, () => pushSnapshot(owner)), repeat(3, () => keepBusy(owner)), repeat(15, () => askWhatIf(owner)),
]);
await Promise.all([...load, operate(), repeat(5, observe), repeat(10, takeSample)]);

let unfinished = await findUnfinished();
const hasSettled = () => unfinished.length === 0 || getMinutes() > minutes + 10;
await repeat(5, async () => unfinished = await findUnfinished(), hasSettled);
report(unfinished);
await cluster.stop(process.env.KEEP || process.exitCode);
