// A Redis and silos on this machine, for the other scripts.
import { execFileSync, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('..', import.meta.url));
export const sleeperFolder = join(root, 'bench/ScenarioGrid.Sleeper');
export const sleeperPlugin = join(sleeperFolder, 'bin/Release/net11.0/ScenarioGrid.Sleeper.dll');
export const sum = values => values.reduce((total, value) => total + value, 0);
export const range = length => [...Array(length).keys()];

const tool = resolve(process.env.TOOL ?? join(root, 'src/ScenarioGrid.Silo/bin/Release/net11.0'));
const maxStartMilliseconds = 120_000;

export class LocalCluster {
  folder = mkdtempSync(join(tmpdir(), 'scenariogrid-bench-'));
  port = 20000 + 20 * Math.floor(500 * Math.random());
  children = [];
  silos = [];
  token = `sg_${randomBytes(32).toString('hex')}`;
  headers = { Authorization: `Bearer ${this.token}` };

  // The silos run `dotnet` with these arguments.
  constructor(siloProgram = [join(tool, 'ScenarioGrid.Silo.dll')]) {
    this.siloProgram = siloProgram;
    const hash = createHash('sha256').update(this.token).digest('hex');
    writeFileSync(join(this.folder, 'tokens'), `local operator ${hash} 2999-01-01T00:00:00Z\n`, { mode: 0o600 });
    process.on('exit', () => this.children.forEach(child => child.kill('SIGKILL')));
    this.launch('redis', ['redis-server'],
      { port: this.port, bind: '127.0.0.1', appendonly: 'yes', appendfsync: 'always', save: '' });
  }

  launch(name, command, options, environment) {
    const log = openSync(join(this.folder, `${name}.log`), 'a');
    const flags = Object.entries(options).flatMap(([key, value]) => value === null ? [] : [`--${key}`, `${value}`]);
    const child = spawn(command[0], [...command.slice(1), ...flags],
      { cwd: this.folder, env: { ...process.env, ...environment }, stdio: ['ignore', log, log] });
    child.exited = once(child, 'exit');
    this.children.push(child);
    return child;
  }

  // Starts silo n, from 0 to 4, and waits until it is ready. Start one silo at a time, because silos that start
  // together on few cores can be slow enough to declare each other dead. A setting of null has its default.
  async startSilo(n, settings, variables = {}) {
    const port = this.port + 1 + n;
    const http = `http://127.0.0.1:${port + 10}`;
    const options = {
      redis: `127.0.0.1:${this.port}`, 'silo-port': port, 'gateway-port': port + 5, http, 'tokens-file': 'tokens',
      'requests-per-second': 100000, 'submits-per-minute': 100000, ...settings,
    };
    // The silos share their cores, so idle threads must not spin. A repeated campaign must be simulated again.
    const environment = {
      SCENARIOGRID_PLUGINS: sleeperPlugin, DOTNET_ThreadPool_UnfairSemaphoreSpinLimit: '0',
      SCENARIOGRID_PORTS_UNSAFE: 'true', SCENARIOGRID_REUSE: '0', ...variables,
    };
    const child = this.launch(`silo${n}`, ['dotnet', ...this.siloProgram], options, environment);
    const deadline = Date.now() + maxStartMilliseconds;
    while (!await fetch(`${http}/health/ready`).then(response => response.ok, () => false)) {
      if (child.exitCode !== null || Date.now() > deadline) throw new Error(`A silo did not start: ${this.folder}`);
      await pause(250);
    }
    this.silos[n] = { port, http, child };
  }

  // Returns the sum of the numbers that a global pattern captures in the INFO of Redis.
  readRedis(pattern) {
    const info = execFileSync('redis-cli', ['-p', `${this.port}`, 'info', 'everything'], { encoding: 'utf8' });
    return sum([...info.matchAll(pattern)].map(match => Number(match[1])));
  }

  async stop(keepsLogs = process.env.KEEP) {
    for (const child of this.children) child.kill('SIGKILL');
    await Promise.all(this.children.map(child => child.exited));
    if (keepsLogs) console.log(`  logs: ${this.folder}`);
    else rmSync(this.folder, { recursive: true });
  }
}

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
