// Deploys and calls contracts on a local node.
import http from 'node:http';
import { Interface, getAddress, keccak256, toBeHex, toQuantity } from 'ethers';

const DEFAULT_GAS = 30_000_000;

// Ethers hashes a signature or an address at every use, and its hash function is slow.
const knownHashes = new Map();
keccak256.register(bytes => {
  const key = Buffer.from(bytes).toString('latin1');
  if (!knownHashes.has(key)) {
    knownHashes.set(key, keccak256._(bytes));
  }
  return knownHashes.get(key);
});

/** Returns a fixed address for a number. Numbers below 100 are reserved for the modules of this folder. */
export function account(number) {
  return getAddress(toBeHex(0xabc000000n + BigInt(number), 20));
}

/** The account that deploys and owns all contracts. */
export const ADMIN = account(0);

/** The error for a call or a transaction that a contract has rejected. */
export class Revert extends Error {
  constructor(reason) {
    super(`The contract reverted: ${reason}`);
    this.reason = reason;
  }
}

/** Runs an action and returns the reason why it reverted, or null if it succeeded. */
export async function revertReason(action) {
  try {
    await action();
    return null;
  } catch (error) {
    if (error instanceof Revert) {
      return error.reason;
    }
    throw error;
  }
}

/** A connection to a node that mines on request. */
export class Chain {
  #agent = new http.Agent({ keepAlive: true });

  constructor(url) {
    this.url = url;
  }

  disconnect() {
    this.#agent.destroy();
  }

  /** Sends one JSON-RPC request and returns its result. */
  async rpc(method, ...params) {
    const response = await new Promise((resolve, reject) => {
      const options = { method: 'POST', agent: this.#agent, headers: { 'content-type': 'application/json' } };
      const request = http.request(this.url, options, resolve);
      request.on('error', reject);
      request.end(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }));
    });
    const chunks = [];
    for await (const chunk of response) {
      chunks.push(chunk);
    }
    const { result, error } = JSON.parse(Buffer.concat(chunks));
    if (error) {
      throw Object.assign(new Error(`${method}: ${error.message}`), { code: error.code, data: error.data });
    }
    return result;
  }

  async blockNumber() {
    return Number(await this.rpc('eth_blockNumber'));
  }

  /** Returns the time of the latest block in seconds since 1970. */
  async now() {
    const block = await this.rpc('eth_getBlockByNumber', 'latest', false);
    return Number(block.timestamp);
  }

  /** Mines an empty block the given number of seconds after the latest. */
  async advanceTime(seconds) {
    await this.rpc('evm_setNextBlockTimestamp', (await this.now()) + seconds);
    await this.rpc('evm_mine');
  }

  /** Runs an action, restores the earlier state of the chain and returns the result of the action. */
  async withSnapshot(action) {
    const snapshot = await this.rpc('evm_snapshot');
    try {
      return await action();
    } finally {
      await this.rpc('evm_revert', snapshot);
    }
  }

  /** Executes a transaction without changing the chain, and returns its output. The ABI decodes errors. */
  async call({ from, to, data, abi }) {
    try {
      return await this.rpc('eth_call', { from, to, data }, 'latest');
    } catch (error) {
      const executionReverted = 3;
      if (error.code !== executionReverted) {
        throw error;
      }
      throw new Revert(describeRevert(error.data, abi));
    }
  }

  /** Mines a transaction in a block of its own and returns the receipt. Throws a Revert if it fails. */
  async send(transaction) {
    const [receipt] = await this.sendAll([transaction]);
    return receipt;
  }

  /** Mines transactions in order in one block, which holds 1e9 gas. This is much faster than a block for each. */
  async sendAll(transactions) {
    const hashes = [];
    for (const { from, to, data } of transactions) {
      const gas = toQuantity(DEFAULT_GAS);
      hashes.push(await this.rpc('eth_sendTransaction', { from, to, data, gas, gasPrice: '0x0' }));
    }
    await this.rpc('evm_mine');

    const receipts = await this.rpc('eth_getBlockReceipts', 'latest');
    if (receipts.length !== hashes.length || receipts.some((receipt, i) => receipt.transactionHash !== hashes[i])) {
      throw new Error(`The block does not contain the ${hashes.length} transactions in order. Send fewer at once.`);
    }
    const failed = receipts.findIndex(receipt => receipt.status !== '0x1');
    if (failed >= 0) {
      // A receipt contains no reason, so the transaction is repeated as a call, which throws it.
      await this.call(transactions[failed]);
      throw new Error(`Transaction ${failed} of the block failed, but succeeds as a call after the block.`);
    }
    return receipts;
  }

  /** Deploys an artifact. If it needs libraries, `findLibrary(name)` returns the address of each. */
  async deploy(artifact, constructorArguments = [], findLibrary = undefined) {
    let code = artifact.bytecode.replace(/^0x/, '');
    for (const [name, places] of Object.values(artifact.linkReferences ?? {}).flatMap(Object.entries)) {
      const address = (await findLibrary(name)).slice(2);
      for (const { start } of places) {
        code = code.slice(0, 2 * start) + address + code.slice(2 * start + address.length);
      }
    }
    // The ABI of a library may name storage types, which ethers cannot parse.
    const constructors = new Interface(artifact.abi.filter(entry => entry.type === 'constructor'));
    const data = `0x${code}${constructors.encodeDeploy(constructorArguments).slice(2)}`;
    const receipt = await this.send({ from: ADMIN, data });
    return this.at(artifact, receipt.contractAddress);
  }

  /** Returns the contract at an address. */
  at(artifact, address) {
    return new Contract(this, artifact.abi, getAddress(address));
  }
}

/** A deployed contract. An overloaded function is named by its signature, such as "setPoolPause(bool)". */
export class Contract {
  #abiEntries;
  #abi;

  constructor(chain, abiEntries, address) {
    this.chain = chain;
    this.address = address;
    this.#abiEntries = abiEntries;
  }

  get abi() {
    this.#abi ??= new Interface(this.#abiEntries);
    return this.#abi;
  }

  /** Returns a transaction for Chain.sendAll. */
  transaction(from, name, ...args) {
    return { from, to: this.address, data: this.abi.encodeFunctionData(name, args), abi: this.abi };
  }

  /** Calls a function without changing the chain. A single return value is unwrapped. */
  async call(name, ...args) {
    const output = await this.chain.call(this.transaction(ADMIN, name, ...args));
    const values = this.abi.decodeFunctionResult(name, output);
    return values.length === 1 ? values[0] : values;
  }

  /** Sends a transaction from ADMIN and returns the receipt. */
  send(name, ...args) {
    return this.sendFrom(ADMIN, name, ...args);
  }

  sendFrom(from, name, ...args) {
    return this.chain.send(this.transaction(from, name, ...args));
  }

  /** Returns the arguments of each event of the given name that this contract emitted in a transaction. */
  events(receipt, name) {
    const event = this.abi.getEvent(name);
    return receipt.logs
      .filter(log => getAddress(log.address) === this.address && log.topics[0] === event.topicHash)
      .map(log => this.abi.decodeEventLog(event, log.data, log.topics));
  }
}

/** Returns the message of a require statement, the name of a custom error, or else the raw data. */
function describeRevert(data, abi) {
  if (!data || data === '0x') {
    return 'no reason';
  }
  const error = (abi ?? new Interface([])).parseError(data);
  if (!error) {
    return data;
  }
  return error.name === 'Error' ? error.args[0] : error.name;
}
