// Deploys Aave v3: version 3.0 from the bytecode of @aave/core-v3, and 3.6 from the source of aave-v3-origin.
import fs from 'node:fs';
import path from 'node:path';
import { AbiCoder, ZeroAddress } from 'ethers';
import { packageArtifact, protocolArtifact } from './artifacts.mjs';
import { ADMIN, account } from './chain.mjs';
import { deployPriceFeed, deployToken } from './fixtures.mjs';
import { fromUnits, toUnits } from './numbers.mjs';
import { packagePath } from './packages.mjs';

export const TREASURY = account(1);
export const PRICE_DECIMALS = 8;
export const VARIABLE_RATE = 2;
const AAVE_30_ARTIFACTS = '@aave/core-v3/artifacts/contracts';

/** The settings of a reserve that does not state its own. All are fractions, and rates are per year. */
export const RESERVE_DEFAULTS = {
  protocolFee: 0.1,
  reserveFactor: 0.1,
  optimalUtilisation: 0.8,
  baseRate: 0,
  slope1: 0.04,
  slope2: 0.75,
};

/** Six reserves with settings similar to those on Ethereum. Prices are in USD. */
export const RESERVES = {
  WETH: { decimals: 18, price: 2000, loanToValue: 0.805, threshold: 0.83, bonus: 0.05 },
  WBTC: { decimals: 8, price: 40000, loanToValue: 0.73, threshold: 0.78, bonus: 0.05 },
  wstETH: { decimals: 18, price: 2300, loanToValue: 0.785, threshold: 0.81, bonus: 0.06 },
  LINK: { decimals: 18, price: 15, loanToValue: 0.66, threshold: 0.71, bonus: 0.07 },
  USDC: { decimals: 6, price: 1, loanToValue: 0.75, threshold: 0.78, bonus: 0.045 },
  DAI: { decimals: 18, price: 1, loanToValue: 0.63, threshold: 0.77, bonus: 0.05 },
};

export const E_MODES = [
  { id: 1, label: 'ETH', loanToValue: 0.93, threshold: 0.95, bonus: 0.01, assets: ['WETH', 'wstETH'] },
];

/** Deploys a market of version "3.0" or "3.6" without any deposits. */
export async function deployAave(chain, version, { reserves = RESERVES, eModes = E_MODES } = {}) {
  if (version !== '3.0' && version !== '3.6') {
    throw new Error(`Unknown Aave version '${version}'. Use '3.0' or '3.6'.`);
  }
  const market = new AaveMarket(chain, version);
  await market.deployCore();
  for (const [symbol, settings] of Object.entries(reserves)) {
    await market.addReserve(symbol, { ...RESERVE_DEFAULTS, ...settings });
  }
  for (const eMode of eModes) {
    await market.addEMode(eMode);
  }
  return market;
}

/**
 * A deployed market. Its contracts are `provider`, `pool`, `configurator` and `oracle`. Each entry of `reserves` has
 * its settings and the contracts `token`, `feed`, `aToken` and `debtToken`. Amounts are numbers of whole tokens.
 */
class AaveMarket {
  reserves = {};
  #libraries = new Map();
  #tokenImplementations;
  #sharedRateStrategy;

  constructor(chain, version) {
    this.chain = chain;
    this.version = version;
  }

  get #isVersion30() {
    return this.version === '3.0';
  }

  /** Returns the artifact of one of Aave's contracts, by its name in version 3.0. */
  artifact(name) {
    return this.#isVersion30 ? findArtifact30(name) : findArtifact36(name);
  }

  /** Deploys one of Aave's contracts and the libraries that it needs. */
  deploy(name, ...constructorArguments) {
    return this.chain.deploy(this.artifact(name), constructorArguments, async library => {
      if (!this.#libraries.has(library)) {
        this.#libraries.set(library, await this.deploy(library));
      }
      return this.#libraries.get(library).address;
    });
  }

  async deployCore() {
    const provider = await this.deploy('PoolAddressesProvider', 'Test market', ADMIN);
    this.provider = provider;
    await provider.send('setACLAdmin', ADMIN);
    const roles = await this.deploy('ACLManager', provider.address);
    await provider.send('setACLManager', roles.address);
    await roles.send('addPoolAdmin', ADMIN);
    await roles.send('addEmergencyAdmin', ADMIN);

    const poolArguments = [provider.address];
    if (!this.#isVersion30) {
      this.#sharedRateStrategy = await this.deploy('DefaultReserveInterestRateStrategyV2', provider.address);
      poolArguments.push(this.#sharedRateStrategy.address);
    }
    await provider.send('setPoolImpl', (await this.deploy('Pool', ...poolArguments)).address);
    await provider.send('setPoolConfiguratorImpl', (await this.deploy('PoolConfigurator')).address);
    this.pool = this.chain.at(this.artifact('Pool'), await provider.call('getPool'));
    this.configurator = this.chain.at(this.artifact('PoolConfigurator'), await provider.call('getPoolConfigurator'));

    const priceUnit = toUnits(1, PRICE_DECIMALS);
    this.oracle = await this.deploy('AaveOracle', provider.address, [], [], ZeroAddress, ZeroAddress, priceUnit);
    await provider.send('setPriceOracle', this.oracle.address);
    this.#tokenImplementations = await this.#deployTokenImplementations();
  }

  async #deployTokenImplementations() {
    const addressOf = async (name, ...rest) => (await this.deploy(name, this.pool.address, ...rest)).address;
    if (this.#isVersion30) {
      return {
        aTokenImpl: await addressOf('AToken'),
        variableDebtTokenImpl: await addressOf('VariableDebtToken'),
        stableDebtTokenImpl: await addressOf('StableDebtToken'),
      };
    }
    return {
      aTokenImpl: await addressOf('AToken', ZeroAddress, TREASURY),
      variableDebtTokenImpl: await addressOf('VariableDebtToken', ZeroAddress),
    };
  }

  async addReserve(symbol, settings) {
    const token = await deployToken(this.chain, symbol, settings.decimals);
    const feed = await deployPriceFeed(this.chain, toUnits(settings.price, PRICE_DECIMALS));
    const asset = token.address;
    if (settings.debtCeiling && this.#isVersion30) {
      // The configurator asks this contract whether the reserve is still empty.
      const dataProvider = await this.deploy('AaveProtocolDataProvider', this.provider.address);
      await this.provider.send('setPoolDataProvider', dataProvider.address);
    }

    // Each version reads the fields that it knows.
    const input = {
      ...this.#tokenImplementations,
      ...(await this.#rateInput(settings)),
      underlyingAsset: asset,
      underlyingAssetDecimals: settings.decimals,
      treasury: TREASURY,
      incentivesController: ZeroAddress,
      aTokenName: `Supplied ${symbol}`,
      aTokenSymbol: `a${symbol}`,
      variableDebtTokenName: `Variable debt in ${symbol}`,
      variableDebtTokenSymbol: `variableDebt${symbol}`,
      stableDebtTokenName: `Stable debt in ${symbol}`,
      stableDebtTokenSymbol: `stableDebt${symbol}`,
      params: '0x',
    };
    const configure = (name, ...args) => this.configurator.transaction(ADMIN, name, ...args);
    await this.chain.sendAll([
      this.oracle.transaction(ADMIN, 'setAssetSources', [asset], [feed.address]),
      configure('initReserves', [input]),
      ...(settings.debtCeiling ? [configure('setDebtCeiling', asset, 100 * settings.debtCeiling)] : []),
      configure('configureReserveAsCollateral', asset, ...riskParameters(settings)),
      configure('setReserveBorrowing', asset, true),
      configure('setReserveFactor', asset, basisPoints(settings.reserveFactor)),
      configure('setLiquidationProtocolFee', asset, basisPoints(settings.protocolFee)),
    ]);

    const data = await this.pool.call('getReserveData', asset);
    const aToken = this.chain.at(this.artifact('AToken'), data.aTokenAddress);
    const debtToken = this.chain.at(this.artifact('VariableDebtToken'), data.variableDebtTokenAddress);
    this.reserves[symbol] = { ...settings, token, feed, aToken, debtToken };
  }

  /** Version 3.0 has a rate strategy for each reserve. Version 3.6 stores all rates in one. */
  async #rateInput({ optimalUtilisation, baseRate, slope1, slope2 }) {
    const rates = [optimalUtilisation, baseRate, slope1, slope2];
    if (!this.#isVersion30) {
      const types = ['uint16', 'uint32', 'uint32', 'uint32'];
      return { interestRateData: AbiCoder.defaultAbiCoder().encode(types, rates.map(basisPoints)) };
    }
    const stableRates = [0, 0, 0, 0, 0.2];
    const rays = [...rates, ...stableRates].map(rate => toUnits(rate, 27));
    const strategy = await this.deploy('DefaultReserveInterestRateStrategy', this.provider.address, ...rays);
    return { interestRateStrategyAddress: strategy.address };
  }

  async addEMode(eMode) {
    const priceSource = this.#isVersion30 ? [ZeroAddress] : [];
    await this.configurator.send('setEModeCategory', eMode.id, ...riskParameters(eMode), ...priceSource, eMode.label);
    for (const symbol of eMode.assets) {
      const asset = this.reserves[symbol].token.address;
      if (this.#isVersion30) {
        await this.configurator.send('setAssetEModeCategory', asset, eMode.id);
      } else {
        await this.configurator.send('setAssetCollateralInEMode', asset, eMode.id, true);
        await this.configurator.send('setAssetBorrowableInEMode', asset, eMode.id, true);
      }
    }
  }

  /** Returns the transactions that mint tokens for a user and supply them. */
  supplyTransactions(user, symbol, amount) {
    const { token } = this.reserves[symbol];
    const units = token.toUnits(amount);
    return [
      token.transaction(user, 'mint', user, units),
      this.pool.transaction(user, 'supply', token.address, units, user, 0),
    ];
  }

  borrowTransaction(user, symbol, amount, onBehalfOf = user) {
    const { token } = this.reserves[symbol];
    return this.pool.transaction(user, 'borrow', token.address, token.toUnits(amount), VARIABLE_RATE, 0, onBehalfOf);
  }

  /** Returns the transactions that open an account such as { eMode: 1, collateral: { WETH: 2 }, debt: { DAI: 9 } }. */
  openTransactions(user, { eMode = 0, collateral = {}, debt = {} }) {
    return [
      ...(eMode === 0 ? [] : [this.pool.transaction(user, 'setUserEMode', eMode)]),
      ...Object.entries(collateral).flatMap(([symbol, amount]) => this.supplyTransactions(user, symbol, amount)),
      ...Object.entries(debt).map(([symbol, amount]) => this.borrowTransaction(user, symbol, amount)),
    ];
  }

  supply(user, symbol, amount) {
    return this.chain.sendAll(this.supplyTransactions(user, symbol, amount));
  }

  borrow(user, symbol, amount, onBehalfOf = user) {
    return this.chain.send(this.borrowTransaction(user, symbol, amount, onBehalfOf));
  }

  open(user, position) {
    return this.chain.sendAll(this.openTransactions(user, position));
  }

  /** Sets prices in USD, such as { WETH: 1800 }. */
  setPrices(prices) {
    const transactions = Object.entries(prices).map(([symbol, price]) =>
      this.reserves[symbol].feed.transaction(ADMIN, 'setAnswer', toUnits(price, PRICE_DECIMALS)));
    return this.chain.sendAll(transactions);
  }

  async healthFactor(user) {
    const data = await this.pool.call('getUserAccountData', user);
    return fromUnits(data.healthFactor, 18);
  }

  /** Returns the debt that a reserve has written off. Version 3.0 writes nothing off. */
  async deficit(symbol) {
    const { token } = this.reserves[symbol];
    return this.#isVersion30 ? 0 : token.fromUnits(await this.pool.call('getReserveDeficit', token.address));
  }
}

function basisPoints(fraction) {
  return Math.round(fraction * 10_000);
}

function riskParameters({ loanToValue, threshold, bonus }) {
  return [basisPoints(loanToValue), basisPoints(threshold), basisPoints(1 + bonus)];
}

function findArtifact30(name, folder = AAVE_30_ARTIFACTS) {
  for (const entry of fs.readdirSync(packagePath(folder), { withFileTypes: true })) {
    if (entry.name === `${name}.sol`) {
      return packageArtifact(path.join(folder, entry.name, `${name}.json`));
    }
    const isSourceFolder = entry.isDirectory() && !entry.name.endsWith('.sol');
    const artifact = isSourceFolder && findArtifact30(name, path.join(folder, entry.name));
    if (artifact) {
      return artifact;
    }
  }
  return undefined;
}

function findArtifact36(name) {
  const hasInstance = ['Pool', 'PoolConfigurator', 'AToken', 'VariableDebtToken'].includes(name);
  const artifact = protocolArtifact('aave-3.6', hasInstance ? `${name}Instance` : name);
  if (name !== 'Pool') {
    return artifact;
  }
  // The pool's ABI lacks the errors that only its libraries raise.
  const entries = artifact.abi.filter(entry => entry.type !== 'error');
  return { ...artifact, abi: [...entries, ...protocolArtifact('aave-3.6', 'Errors').abi] };
}
