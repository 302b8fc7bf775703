// Measures a campaign with all its checks on real silos, whose workers replay recorded tasks. It needs Linux.
// See bench/README.md for the method.
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { LocalCluster, range, root, sum } from './local-cluster.mjs';

const usage = `usage: node bench/replay.mjs FILE --tape FOLDER --tool FOLDER... [OPTION...] [-- OPTION OF submit...]
  --tape FOLDER     the recordings and the reference of this campaign, which are added if they are missing
  --tool FOLDER     a precompiled ScenarioGrid.Cli.dll; repeat it to compare builds with the first
  --workers N,N...  the sizes of the cluster (default: 16,64,256,1024)
  --silos N         the silos that share the workers, from 2 to 4 (default: 2)
  --repeat N        the measurements on each cluster, of which the median counts (default: 3; 0 only records)
  --command NAME    submit, balance or reverse-stress (default: submit)
  --no-reference    do not make the reference with --workers 1 if the tape has none yet
  --chain           list the rounds of each measurement
Environment: HOOK (another ScenarioGrid.Bench.dll), KEEP (keeps the logs and the runs).
Build bench/ScenarioGrid.Bench with -c Release first.`;

const benchFolder = join(root, 'bench/ScenarioGrid.Bench/bin/Release/net11.0');
const hook = resolve(process.env.HOOK ?? join(benchFolder, 'ScenarioGrid.Bench.dll'));
const maxRecordings = 12;
const clockTicksPerSecond = 100;
const bytesPerWorker = 256 * 2 ** 20;

const { values: options, positionals: [file, ...campaignOptions] } = parseArgs({
  allowPositionals: true,
  allowNegative: true,
  options: {
    tape: { type: 'string' },
    tool: { type: 'string', multiple: true },
    workers: { type: 'string', default: '16,64,256,1024' },
    silos: { type: 'string', default: '2' },
    repeat: { type: 'string', default: '3' },
    command: { type: 'string', default: 'submit' },
    reference: { type: 'boolean', default: true },
    chain: { type: 'boolean', default: false },
  },
});
const sizes = options.workers.split(',').map(Number);
const siloCount = Number(options.silos);
const repeat = Number(options.repeat);
const programs = options.tool?.map(folder => resolve(folder, 'ScenarioGrid.Cli.dll'));
if (!file || !options.tape || !programs || ![file, hook, ...programs].every(existsSync) || !(repeat >= 0)
  || ![2, 3, 4].includes(siloCount) || !sizes.every(size => size > 0 && size % siloCount === 0)) {
  console.error(usage);
  process.exit(2);
}
const tape = resolve(options.tape);
mkdirSync(tape, { recursive: true });

const hash = content => createHash('sha256').update(content).digest('hex').slice(0, 16);
const median = values => values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)];

function readCpuSeconds(pid) {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ').slice(11, 13);
  return (Number(user) + Number(system)) / clockTicksPerSecond;
}

// Runs the command line in a folder, and returns the hashes and the phases of the run that it has stored there.
async function runClient(program, folder, args, variables) {
  const runs = join(folder, 'runs');
  rmSync(runs, { recursive: true, force: true });
  const env = { ...process.env, XDG_CACHE_HOME: join(folder, 'cache'), SCENARIOGRID_REUSE: '0', ...variables };
  const common = [resolve(file), '--runs', runs, '--progress', 'none', ...campaignOptions];
  const child = spawn('dotnet', [program, ...args, ...common], { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const end = () => child.kill('SIGKILL');
  process.on('exit', end);
  const [errors] = await Promise.all([child.stderr.toArray(), once(child, 'exit')]);
  process.off('exit', end);
  const reports = globSync(join(runs, '*/report.json'));
  if (reports.length !== 1) throw new Error(`${args[0]} has stored ${reports.length} reports:\n${errors.join('')}`);
  const { provenance, ...report } = JSON.parse(readFileSync(reports[0], 'utf8'));
  const map = join(reports[0], '../map.bin');
  const hashes = {
    results: provenance.resultHash.slice(0, 16),
    evidence: hash(readFileSync(join(reports[0], '../decision.bin'))),
    report: hash(JSON.stringify(report)),
    ...existsSync(map) && { map: hash(readFileSync(map)) },
  };
  return { hashes, phases: JSON.parse(readFileSync(join(reports[0], '../manifest.json'), 'utf8')).phases ?? [] };
}

// Returns the hashes of a real run on one worker, which the first build makes once.
async function getReference() {
  const input = JSON.stringify([readFileSync(file, 'utf8'), options.command, campaignOptions]);
  const folder = join(tape, `reference-${hash(input)}`);
  const stored = join(folder, 'hashes.json');
  if (!existsSync(stored) && options.reference) {
    console.log('making the reference');
    const command = options.command === 'submit' ? 'run' : options.command;
    const { hashes } = await runClient(programs[0], folder, [command, '--workers', '1']);
    writeFileSync(stored, JSON.stringify(hashes));
  }
  return existsSync(stored) ? JSON.parse(readFileSync(stored, 'utf8')) : undefined;
}

// Returns one entry for each assignment in the log of a silo, including those that were withdrawn.
function joinSlices(log) {
  const assignments = Map.groupBy(log.filter(entry => !entry.coordinates), slice => slice.id);
  return [...assignments.values()].map(slices =>
    ({ ...slices.at(-1), began: slices[0].began, seconds: sum(slices.map(slice => slice.seconds)) }));
}

// Returns the chain of tasks that ends last. Each is preceded by the last one that had ended when it began.
function findChain(tasks) {
  const chain = [];
  for (const task of tasks.toSorted((a, b) => b.ended - a.ended)) {
    if (!chain.length || task.ended <= chain[0].began) chain.unshift(task);
  }
  return chain;
}

class Cluster extends LocalCluster {
  submissions = 0;

  constructor(program) {
    super([program, 'silo']);
    this.program = program;
  }

  async start(workers) {
    const settings = { workers: workers / siloCount, 'requests-per-second': null, 'submits-per-minute': null };
    // A silo admits a campaign by the memory of each worker, which a replaying one does not use.
    const memory = Math.max(totalmem(), settings.workers * bytesPerWorker);
    const variables = {
      SCENARIOGRID_PLUGINS: '', DOTNET_STARTUP_HOOKS: hook, REPLAY_TAPE: tape,
      DOTNET_GCTotalPhysicalMemory: memory.toString(16),
    };
    for (const n of range(siloCount)) await this.startSilo(n, settings, variables);
  }

  readLog({ child }, since) {
    const lines = readFileSync(join(this.folder, `replay-${child.pid}.jsonl`), 'utf8').split('\n').slice(0, -1);
    return lines.map(line => JSON.parse(line)).filter(entry => entry.began >= since);
  }

  async measure() {
    const readCpu = () => this.children.map(child => readCpuSeconds(child.pid));
    const [before, began] = [readCpu(), Date.now()];
    const args = [options.command, '--cluster', this.silos[0].http, '--id', `replay-${++this.submissions}`];
    const { hashes, phases } = await runClient(this.program, this.folder, args,
      { SCENARIOGRID_TOKEN: this.token, DOTNET_STARTUP_HOOKS: hook });
    const elapsed = (Date.now() - began) / 1000;
    const [redis, ...silos] = readCpu().map((seconds, n) => seconds - before[n]);
    const logs = this.silos.map(silo => this.readLog(silo, began));
    const coordinator = sum(silos.filter((_, n) => logs[n].some(entry => entry.coordinates)));
    const tasks = logs.flatMap(joinSlices);
    const chain = findChain(tasks);
    return {
      began, elapsed, hashes, phases, tasks, chain, coordinator, redis, others: sum(silos) - coordinator,
      rounds: chain.length, work: sum(tasks.map(task => task.seconds)),
      missing: tasks.filter(task => task.missing).length,
    };
  }
}

function printChain({ began, chain, tasks, phases }) {
  console.log(`    path-ticks: ${phases.map(phase => `${phase.pathTicks} ${phase.name}`).join(', ')}`);
  const at = time => ((time - began) / 1000).toFixed(2).padStart(7);
  for (const task of chain) {
    const beside = tasks.filter(other => other.began < task.ended && other.ended > task.began).length - 1;
    console.log(`    ${at(task.began)} to ${at(task.ended)} s  ${task.label}, beside ${beside} others`);
  }
}

let expected = await getReference();
if (!expected) console.log('There is no reference, so the runs are compared only with each other.');

// Returns the runs in which no task was missing. The first run of a cluster compiles code, and never counts.
async function measureCluster(program, workers) {
  const cluster = new Cluster(program);
  const counted = [];
  try {
    await cluster.start(workers);
    do {
      const run = await cluster.measure();
      const note = run.missing ? `, ${run.missing} missing` : '';
      const cold = cluster.submissions === 1 ? ', first of the cluster' : '';
      console.log(`  ${run.elapsed.toFixed(1)} s, ${run.work.toFixed(0)} s of work in ${run.tasks.length} assignments`
        + `${note}, ${run.rounds} rounds, load ${loadavg()[0].toFixed(1)}${cold}`);
      expected ??= run.hashes;
      if (!isDeepStrictEqual(run.hashes, expected)) {
        throw new Error(`The hashes are ${JSON.stringify(run.hashes)} instead of ${JSON.stringify(expected)}.`);
      }
      if (options.chain && !run.missing) printChain(run);
      if (!run.missing && cluster.submissions > 1) counted.push(run);
      if (cluster.submissions > repeat + maxRecordings) throw new Error('Tasks are still missing. Run this again.');
    } while (counted.length < repeat);
  } catch (error) {
    await cluster.stop(true);
    throw error;
  }
  await cluster.stop();
  return counted;
}

const rows = [];
for (const workers of sizes) {
  let first;
  for (const [n, program] of programs.entries()) {
    console.log(`${options.tool[n]}, ${workers} workers`);
    const runs = await measureCluster(program, workers);
    if (!runs.length) continue;
    const get = name => median(runs.map(run => run[name]));
    const round = (value, digits = 1) => Number(value.toFixed(digits));
    first ??= { elapsed: get('elapsed'), work: get('work') };
    rows.push({
      tool: options.tool[n], workers, 'elapsed s': round(get('elapsed')), 'work s': round(get('work')),
      'speed-up': round(first.work / get('elapsed')), rounds: get('rounds'),
      'coordinator CPU s': round(get('coordinator')), 'other silos': round(get('others')), Redis: round(get('redis')),
      ...programs.length > 1 && {
        'time ratio': round(get('elapsed') / first.elapsed, 2), 'work ratio': round(get('work') / first.work, 2),
      },
    });
  }
}
if (rows.length) console.table(rows);
console.log(`All runs have the hashes ${JSON.stringify(expected)}.`);
