// Starts, kills and restarts Redis and silo processes on loopback, and calls their HTTP API.
import { execFile, spawn } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const POLL_MILLISECONDS = 250;

/** This limit only guards against a hang. */
const HANG_MILLISECONDS = 300_000;

/** Polls until an action returns a value other than false or undefined, and returns that value. */
export async function waitFor(description, action) {
  const deadline = Date.now() + HANG_MILLISECONDS;
  while (Date.now() < deadline) {
    const result = await action();
    if (result) {
      return result;
    }
    await delay(POLL_MILLISECONDS);
  }
  throw new Error(`Still waiting for ${description}.`);
}

/** A cluster whose files and logs are in a folder. `getConnections(silo)` returns that silo's connections file. */
export class Cluster {
  #processes = new Map();
  #urls = new Map();
  #token = `sg_${randomBytes(32).toString('hex')}`;
  #redisPort;

  constructor(folder, getConnections) {
    this.folder = folder;
    this.getConnections = getConnections;
    this.passwordFile = this.#writeSecret('password', randomBytes(32).toString('hex'));
    const hash = createHash('sha256').update(this.#token).digest('hex');
    this.tokensFile = this.#writeSecret('tokens', `local operator ${hash} 2999-01-01T00:00:00Z\n`);
    process.once('exit', () => this.#processes.forEach(child => child.kill('SIGKILL')));
  }

  /** The names of the silos that are running. */
  get silos() {
    return [...this.#urls.keys()].filter(name => this.#processes.has(name));
  }

  /** Starts Redis with the files that are deployed. After a kill it uses the same data and port. */
  async startRedis() {
    this.#redisPort ??= await findFreePort();
    const data = path.join(this.folder, 'data');
    fs.mkdirSync(data, { recursive: true });
    const options = ['--port', String(this.#redisPort), '--bind', '127.0.0.1'];
    const script = path.join(ROOT, 'deploy/redis/start.sh');
    this.#start('redis', 'sh', [script, this.passwordFile, data, this.folder, ...options]);
  }

  /** Starts a silo and waits until it is ready. */
  async startSilo(name) {
    const url = `http://127.0.0.1:${await findFreePort()}`;
    this.#urls.set(name, url);
    this.#start(name, 'dotnet', [getAssembly('ScenarioGrid.Silo')], {
      SCENARIOGRID_REDIS: `127.0.0.1:${this.#redisPort}`,
      SCENARIOGRID_REDIS_USER: 'scenariogrid',
      SCENARIOGRID_REDIS_PASSWORD_FILE: this.passwordFile,
      SCENARIOGRID_SILO_PORT: '0',
      SCENARIOGRID_GATEWAY_PORT: '0',
      SCENARIOGRID_HTTP: url,
      SCENARIOGRID_TOKENS_FILE: this.tokensFile,
      SCENARIOGRID_PORTS_UNSAFE: 'true',
      SCENARIOGRID_WORKERS: '1',
      SCENARIOGRID_REQUESTS_PER_SECOND: '1000',
      SCENARIOGRID_SUBMITS_PER_MINUTE: '1000',
      SCENARIOGRID_MIN_INTERVAL_SECONDS: '2',
      SCENARIOGRID_CONNECTIONS_FILE: this.#writeSecret(`${name}.yaml`, JSON.stringify(this.getConnections(name))),
      DOTNET_TieredPGO: '0',
    });
    await waitFor(`${name} to be ready`, async () => {
      if (!this.#processes.has(name)) {
        throw new Error(`${name} has exited before it was ready.`);
      }
      return (await this.getText(name, '/health/ready')) !== undefined;
    });
  }

  /** Sends SIGKILL to Redis or to a silo, and waits until it has exited. */
  async kill(name) {
    const child = this.#processes.get(name);
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }

  /** Returns the body of a silo's response, or undefined if the request fails. */
  async getText(silo, route) {
    try {
      const headers = { Authorization: `Bearer ${this.#token}` };
      const response = await fetch(this.#urls.get(silo) + route, { headers, signal: AbortSignal.timeout(20_000) });
      const text = await response.text();
      return response.ok ? text : undefined;
    } catch {
      return undefined;
    }
  }

  /** Returns a document of the API as soon as any silo serves it. */
  get(route) {
    return waitFor(route, async () => {
      for (const silo of this.silos) {
        const text = await this.getText(silo, `/api/v1${route}`);
        if (text !== undefined) {
          return JSON.parse(text);
        }
      }
      return undefined;
    });
  }

  /** Runs a command of the CLI against the cluster, and returns its exit code and output. */
  async runCommand(...commandArguments) {
    const address = this.#urls.get(this.silos[0]);
    const all = [getAssembly('ScenarioGrid.Cli'), ...commandArguments, '--cluster', address];
    const env = { ...process.env, SCENARIOGRID_TOKEN: this.#token };
    const result = await promisify(execFile)('dotnet', all, { cwd: this.folder, env }).catch(error => error);
    return { code: result.code ?? 0, output: result.stdout + result.stderr };
  }

  /** Returns the log of every process that was started, by its name. */
  readLogs() {
    const files = fs.readdirSync(this.folder).filter(file => file.endsWith('.log'));
    return files.map(file => [file, fs.readFileSync(path.join(this.folder, file), 'utf8')]);
  }

  #start(name, program, programArguments, environment = {}) {
    const log = fs.openSync(path.join(this.folder, `${name}.log`), 'a');
    const options = { cwd: this.folder, env: { ...process.env, ...environment }, stdio: ['ignore', log, log] };
    const child = spawn(program, programArguments, options);
    fs.closeSync(log);
    this.#processes.set(name, child);
    child.once('exit', () => this.#processes.delete(name));
  }

  #writeSecret(name, text) {
    const file = path.join(this.folder, name);
    fs.writeFileSync(file, text, { mode: 0o600 });
    return file;
  }
}

function getAssembly(project) {
  return path.join(ROOT, 'src', project, 'bin/Release/net11.0', `${project}.dll`);
}

/** Returns a port without a listener. It is below the range that the kernel assigns to outgoing connections. */
async function findFreePort() {
  for (;;) {
    const port = 12_000 + Math.floor(Math.random() * 18_000);
    const server = net.createServer().listen(port, '127.0.0.1');
    const isFree = await once(server, 'listening').then(() => true, () => false);
    if (isFree) {
      await promisify(server.close.bind(server))();
      return port;
    }
  }
}
