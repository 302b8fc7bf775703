// Runs one large campaign with all its checks on two silos and a Redis, and measures the memory of every process.
// usage: node bench/largest.mjs FILE [OPTION OF submit...]
// Redis and the silos have the memory of the supplied deployment. SILO_HEAP and CLIENT_HEAP set other heaps, in MiB.
// Set TOOL to the folder of another build of the silo, and CLI to that of the command line.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LocalCluster, root } from './local-cluster.mjs';

const [file, ...options] = process.argv.slice(2);
const cli = join(process.env.CLI ?? join(root, 'src/ScenarioGrid.Cli/bin/Release/net11.0'), 'ScenarioGrid.Cli.dll');
const limitHeap = mebibytes => ({ DOTNET_GCHeapHardLimit: (mebibytes * 2 ** 20).toString(16) });
const secondsSince = start => ((performance.now() - start) / 1000).toFixed(0);
const readStatus = pid => readFileSync(`/proc/${pid}/status`, 'utf8');
const readPeak = pid => Math.round(Number(/VmHWM:\s+(\d+)/.exec(readStatus(pid))?.[1] ?? 0) / 1024);

const cluster = new LocalCluster();
for (const n of [0, 1]) {
  const variables = { SCENARIOGRID_PLUGINS: '', ...limitHeap(process.env.SILO_HEAP ?? 768) };
  await cluster.startSilo(n, { workers: 1 }, variables);
}
execFileSync('redis-cli', ['-p', `${cluster.port}`, 'config', 'set', 'maxmemory', '1536mb']);
const address = cluster.silos[0].http;
const { headers } = cluster;
const read = path => fetch(`${address}/api/v1/${path}`, { headers }).then(response => response.json());

async function runClient(command, ...args) {
  const start = performance.now();
  const env = { ...process.env, SCENARIOGRID_TOKEN: cluster.token, ...limitHeap(process.env.CLIENT_HEAP ?? 512) };
  const child = spawn('dotnet', [cli, command, ...args], { cwd: cluster.folder, env, stdio: 'inherit' });
  let peak = 0;
  const sampler = setInterval(() => { peak = Math.max(peak, readPeak(child.pid)); }, 200);
  const [code] = await once(child, 'exit');
  clearInterval(sampler);
  console.log(`${command}: exit code ${code}, ${secondsSince(start)} s, peak ${peak} MiB`);
}

// Counts the seconds in which each silo is seen to compute a case of the checks.
const checking = new Map();
const observer = setInterval(async () => {
  const { silos = [] } = await read('cluster').catch(() => ({}));
  for (const silo of silos.filter(one => JSON.stringify(one).includes(' case '))) {
    checking.set(silo.silo, (checking.get(silo.silo) ?? 0) + 1);
  }
}, 1000);
await runClient('submit', resolve(file), '--id', 'largest', '--cluster', address, ...options);
clearInterval(observer);

const campaign = await read('campaigns/largest');
console.log(`campaign: ${JSON.stringify(campaign)}`);
console.log(`seconds on checks by silo: ${[...checking.values()].join(', ')}`);
console.log(`Redis: ${Math.round(cluster.readRedis(/used_memory_peak:(\d+)/g) / 2 ** 20)} MiB at its peak`);
console.log(`silos before the page: ${cluster.silos.map(silo => readPeak(silo.child.pid)).join(' and ')} MiB`);

const start = performance.now();
const page = await fetch(`${cluster.silos[1].http}/runs/largest/report`, { headers });
console.log(`report page: HTTP ${page.status}, ${(await page.text()).length} characters, ${secondsSince(start)} s`);
console.log(`silos after the page: ${cluster.silos.map(silo => readPeak(silo.child.pid)).join(' and ')} MiB`);

await runClient('show', 'largest');
await runClient('export', 'largest', '--format', 'parquet', '--out', 'all.parquet');
console.log(`all.parquet: ${Math.round(statSync(join(cluster.folder, 'all.parquet')).size / 1e6)} MB`);
await cluster.stop();
