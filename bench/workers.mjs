// Measures scheduling on four silos and a Redis on this machine. The workers sleep instead of computing.
// See bench/README.md for the method.
import { existsSync, readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { LocalCluster, range, sleeperFolder, sleeperPlugin, sum } from './local-cluster.mjs';

const usage = `usage: node bench/workers.mjs WORKERS[,WORKERS...] CASE...
Starts a fresh cluster for each number of workers (a multiple of 4), and runs the cases on it in order.
  equal      one cell of 8 s per worker
  mixed      eight cells of 2 to 8 s per worker
  decision   serial-decision.yaml
  kill       the same, and the coordinator is killed during the decision; it must be last, after 'decision'
Environment: TOOL (the folder of ScenarioGrid.Silo.dll), LIMIT (seconds per case, 300), KEEP (keeps the logs).
Silos have their default settings. SCENARIOGRID_VERIFIED_PERCENT=0 turns replica verification off.
Build the solution with -c Release first.`;

const limitSeconds = Number(process.env.LIMIT ?? 300);
const siloCount = 4;

class Cluster extends LocalCluster {
  async start(workers) {
    this.workers = workers;
    for (const n of range(siloCount)) await this.startSilo(n, { workers: workers / siloCount });
    await pause(2000);
  }

  async request(path, body) {
    const { http } = this.silos.find(silo => !silo.child.killed);
    const method = body === undefined ? 'GET' : 'POST';
    const response = await fetch(`${http}/api/v1/${path}`,
      { method, headers: this.headers, body, signal: AbortSignal.timeout(30_000) });
    if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
    return response.json();
  }

  readCounters() {
    return {
      scripts: this.readRedis(/cmdstat_eval\w*:calls=(\d+)/g),
      commands: this.readRedis(/total_commands_processed:(\d+)/g),
      bytes: this.readRedis(/total_net_(?:in|out)put_bytes:(\d+)/g),
    };
  }

  // Returns the blocks that began after a time. A hedge of the previous campaign may end after it.
  readBlocks(since) {
    return this.silos.flatMap(silo => {
      const file = join(this.folder, `sleep-${silo.child.pid}.log`);
      const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
      return lines.map(line => line.split(' '))
        .map(([ended, slept, key]) => ({ silo, ended: Number(ended), seconds: slept / 1000, key }));
    }).filter(block => block.ended - 1000 * block.seconds >= since).sort((a, b) => a.ended - b.ended);
  }
}

// Runs a campaign until it ends or the time is up. Calls `observe` with the polls so far, after each poll.
async function runCampaign(cluster, id, text, observe = () => {}) {
  const before = cluster.readCounters();
  await cluster.request(`campaigns?id=${id}`, text);
  let status = await cluster.request(`campaigns/${id}`);
  const began = Date.parse(status.submitted);
  const polls = [];
  while (!status.ended && Date.now() < began + 1000 * limitSeconds) {
    await pause(250);
    const time = Date.now();
    // Requests may fail while the cluster replaces a coordinator.
    const answer = await cluster.request(`campaigns/${id}`).catch(() => null);
    if (answer) {
      status = answer;
      polls.push({ time, status, step: status.tasks?.step ?? status.state });
      observe(polls, began);
    }
  }
  const seconds = ((status.ended ? Date.parse(status.ended) : Date.now()) - began) / 1000;
  const after = cluster.readCounters();
  const blocks = cluster.readBlocks(began);
  const isComplete = status.state === 'completed' && status.failed === 0;
  const tasks = status.done + (status.counts.cases ?? 0);
  const perTask = name => ((after[name] - before[name]) / Math.max(1, tasks)).toFixed(name === 'bytes' ? 0 : 2);
  const outcome = isComplete
    ? `hash ${status.resultHash.slice(0, 8)}`
    : `NOT COMPLETE (${status.done} of ${status.cells} cells, ${status.failed} failed)`;
  console.log(`  ${seconds.toFixed(1)} s, ${tasks} tasks, ${sum(blocks.map(block => block.seconds)).toFixed(0)} s slept, `
    + `${outcome}, load ${loadavg()[0].toFixed(1)}`);
  console.log(`  Redis ${tasks ? 'per task' : 'in total'}: ${perTask('scripts')} scripts, `
    + `${perTask('commands')} commands, ${perTask('bytes')} bytes`);
  if (!isComplete) process.exitCode = 1;
  if (!status.ended) {
    await cluster.request(`campaigns/${id}/cancel?reason=limit`, '').catch(error => console.error(error.message));
    await pause(8000); // The longest cell may still be sleeping.
  }
  return { began, seconds, status, polls, blocks, isComplete };
}

// Returns the time in which workers finish tasks that they take in order from a queue without any delay.
function getQueueSeconds(durations, workers) {
  const freeAt = Array(workers).fill(0);
  for (const duration of durations) freeAt[freeAt.indexOf(Math.min(...freeAt))] += duration;
  return Math.max(...freeAt);
}

// Runs one cell of each duration per worker. Each sweep has its own seed, so that it cannot reuse earlier work.
async function runSweep(cluster, number, durations) {
  const { workers } = cluster;
  const pathTicks = 64;
  const run = await runCampaign(cluster, `sweep-${number}`, `version: 1
campaign: sleeping
seed: ${number}
paths: 8
scenario:
  horizon: 8d
  tick: 1d
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 70 %/yr}
    nap: {kind: sleeper, market: eth}
sweep:
  nap.floor: {from: 2001 USD, to: ${2000 + workers} USD, steps: ${workers}}
  nap.sleep: [${durations.map(seconds => `${seconds / pathTicks}s`).join(', ')}]
`);
  if (!run.isComplete) return;
  console.log(`  ${run.status.counts.confirmed ?? 0} cells verified by a second silo`);
  const queue = getQueueSeconds(range(workers).flatMap(() => durations), workers);
  console.log(`  ${(run.seconds / sum(durations)).toFixed(2)} times the ideal of ${sum(durations).toFixed(1)} s, `
    + `${(100 * queue / run.seconds).toFixed(0)} % efficiency against a perfect queue of ${queue.toFixed(1)} s`);
}

const readDecision = () => readFileSync(join(sleeperFolder, 'serial-decision.yaml'), 'utf8');

async function runDecision(cluster, number) {
  const run = await runCampaign(cluster, `decision-${number}`, readDecision());
  const starts = run.polls.filter((poll, n) => poll.step !== run.polls[n - 1]?.step);
  console.log(`  ${starts.map(poll => `${poll.step} at ${((poll.time - run.began) / 1000).toFixed(1)} s`).join(', ')}`);
  cluster.undisturbed = run;
}

// Kills the coordinator in the last step that took a second or more in the undisturbed run, a third of the way through.
async function runKill(cluster, number) {
  const { undisturbed } = cluster;
  const countPolls = (polls, step) => polls.filter(poll => poll.step === step).length;
  const { step } = undisturbed.polls.findLast(poll => countPolls(undisturbed.polls, poll.step) >= 4);
  let kill;
  const run = await runCampaign(cluster, `kill-${number}`, readDecision(), (polls, began) => {
    const { status } = polls.at(-1);
    if (kill || status.ended || countPolls(polls, step) < countPolls(undisturbed.polls, step) / 3) return;
    // If the status names no coordinator, the victim is the silo that computed last.
    const victim = cluster.silos.find(silo => status.tasks?.coordinator?.includes(`:${silo.port}@`))
      ?? cluster.readBlocks(began).at(-1).silo;
    victim.child.kill('SIGKILL');
    const earlierStep = polls.findLast(poll => poll.step !== step);
    kill = { time: Date.now(), storedUntil: earlierStep?.time ?? began, cases: status.counts.cases ?? 0 };
  });
  if (!kill) throw new Error(`The campaign ended before the coordinator could be killed in '${step}'.`);

  // A step begins only when the tasks of earlier steps are stored. Different tasks can contain the same block.
  const count = (blocks, key) => blocks.filter(block => block.key === key).length;
  const later = run.blocks.filter(block => block.ended > kill.time);
  const isRepeated = ({ key }) => count(later, key) > 0 && count(run.blocks, key) > count(undisturbed.blocks, key);
  const stored = run.blocks.filter(block => block.ended <= kill.storedUntil);
  const finished = run.blocks.filter(block => block.ended <= kill.time);
  const laterCases = run.polls.filter(poll => poll.time > kill.time).map(poll => poll.status.counts.cases ?? 0);
  console.log(`  killed in '${step}' at ${((kill.time - run.began) / 1000).toFixed(1)} s, which cost `
    + `${(run.seconds - undisturbed.seconds).toFixed(1)} s; ${kill.cases - Math.min(kill.cases, ...laterCases)} of `
    + `${kill.cases} stored cases lost`);
  console.log(`  blocks repeated: ${stored.filter(isRepeated).length} of ${stored.length} from earlier steps, `
    + `${finished.filter(isRepeated).length} of all ${finished.length} that had finished`);
  const { repeated = 0, repeatedCases = 0 } = run.status.counts;
  console.log(`  second results: ${repeated} of cells, ${repeatedCases} of cases`);
  if (run.isComplete && run.status.resultHash !== undisturbed.status.resultHash) throw new Error('The hashes differ.');
}

const cases = {
  equal: (cluster, number) => runSweep(cluster, number, [8]),
  mixed: (cluster, number) => runSweep(cluster, number, [4.5, 8, 2, 6, 3, 7, 4, 5.5]),
  decision: runDecision,
  kill: runKill,
};
const sizes = (process.argv[2] ?? '').split(',').map(Number);
const names = process.argv.slice(3);
const isValid = (name, n) => name === 'kill' ? n === names.length - 1 && names.includes('decision') : name in cases;
if (!names.length || !names.every(isValid) || !sizes.every(size => size > 0 && size % siloCount === 0)
  || !existsSync(sleeperPlugin)) {
  console.error(usage);
  process.exit(2);
}
for (const workers of sizes) {
  const cluster = new Cluster();
  await cluster.start(workers);
  try {
    for (const [n, name] of names.entries()) {
      console.log(`${name}, ${workers} workers${n === 0 ? ', first campaign of the cluster' : ''}`);
      await cases[name](cluster, n + 1);
    }
  } finally {
    await cluster.stop();
  }
}
