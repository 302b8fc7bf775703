// Artifacts (ABI, bytecode and link references), read from packages or compiled from source.
// Compiler output is cached in the folder "compiled", under a hash of the compiler input and the package versions.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { ROOT, packagePath, packageVersion, readJson } from './packages.mjs';

const CACHE = path.join(ROOT, 'compiled');
const OWN_SOURCES = path.join(ROOT, 'solidity');
const OUTPUTS = ['abi', 'evm.bytecode.object', 'evm.bytecode.linkReferences', 'evm.deployedBytecode.object'];

const AAVE_36_SOURCES = [
  'instances/ATokenInstance.sol',
  'instances/PoolConfiguratorInstance.sol',
  'instances/PoolInstance.sol',
  'instances/VariableDebtTokenInstance.sol',
  'misc/AaveOracle.sol',
  'misc/DefaultReserveInterestRateStrategyV2.sol',
  'misc/PriceOracleSentinel.sol',
  'protocol/configuration/ACLManager.sol',
  'protocol/configuration/PoolAddressesProvider.sol',
  'protocol/libraries/helpers/Errors.sol',
  'protocol/libraries/logic/BorrowLogic.sol',
  'protocol/libraries/logic/ConfiguratorLogic.sol',
  'protocol/libraries/logic/FlashLoanLogic.sol',
  'protocol/libraries/logic/LiquidationLogic.sol',
  'protocol/libraries/logic/PoolLogic.sol',
  'protocol/libraries/logic/SupplyLogic.sol',
];

/** The protocols whose packages contain source but no bytecode. */
const PROTOCOL_BUILDS = {
  'aave-3.6': {
    compiler: 'solc',
    evmVersion: 'shanghai',
    packages: ['@aave-dao/aave-v3-origin', '@openzeppelin/contracts', '@openzeppelin/contracts-upgradeable'],
    files: AAVE_36_SOURCES.map(file => `@aave-dao/aave-v3-origin/src/contracts/${file}`),
  },
  'morpho-blue': {
    compiler: 'solc-0.8.19',
    evmVersion: 'paris',
    packages: ['@morpho-org/morpho-blue'],
    files: ['@morpho-org/morpho-blue/src/Morpho.sol', '@morpho-org/morpho-blue/src/libraries/EventsLib.sol'],
  },
};

const loadedBuilds = new Map();

/** Returns an artifact that a package contains as a JSON file. */
export function packageArtifact(file) {
  return readJson(packagePath(file));
}

/** Returns a contract of the build "aave-3.6" or "morpho-blue". */
export function protocolArtifact(buildName, contractName) {
  return findContract(buildName, PROTOCOL_BUILDS[buildName], contractName);
}

/** Returns a contract of the file solidity/FILENAME.sol. By default the contract has the name of its file. */
export function ownArtifact(fileName, contractName = fileName) {
  return findContract(fileName, ownBuild(fileName), contractName);
}

/** Compiles every build that is not in the cache. */
export function compileAll() {
  for (const file of fs.readdirSync(OWN_SOURCES)) {
    const name = path.basename(file, '.sol');
    loadBuild(name, ownBuild(name));
  }
  for (const [name, build] of Object.entries(PROTOCOL_BUILDS)) {
    loadBuild(name, build);
  }
}

/** Describes the build of one of our files. It may import from packages, but not from our other files. */
function ownBuild(fileName) {
  return {
    compiler: 'solc',
    evmVersion: 'shanghai',
    packages: ['@openzeppelin/contracts'],
    files: [`solidity/${fileName}.sol`],
  };
}

function findContract(buildName, build, contractName) {
  if (!loadedBuilds.has(buildName)) {
    loadedBuilds.set(buildName, loadBuild(buildName, build));
  }
  const artifact = loadedBuilds.get(buildName)[contractName];
  if (!artifact) {
    throw new Error(`The build ${buildName} has no contract ${contractName}.`);
  }
  return artifact;
}

function loadBuild(name, build) {
  const input = JSON.stringify({
    language: 'Solidity',
    sources: Object.fromEntries(build.files.map(file => [file, { content: readSource(file) }])),
    settings: {
      evmVersion: build.evmVersion,
      optimizer: { enabled: true, runs: 200 },
      outputSelection: Object.fromEntries(build.files.map(file => [file, { '*': OUTPUTS }])),
    },
  });
  const versions = [build.compiler, ...build.packages].map(packageVersion);
  const key = createHash('sha256').update(input).update(versions.join()).digest('hex').slice(0, 16);
  const cacheFile = path.join(CACHE, `${name}-${key}.json`);

  if (!fs.existsSync(cacheFile)) {
    console.error(`Compiling ${name}.`);
    const partialFile = `${cacheFile}.${process.pid}.partial`;
    fs.mkdirSync(CACHE, { recursive: true });
    fs.writeFileSync(partialFile, JSON.stringify(compile(build.compiler, input)));
    fs.renameSync(partialFile, cacheFile);
  }
  return readJson(cacheFile);
}

function readSource(file) {
  if (file.startsWith('solidity/')) {
    return fs.readFileSync(path.join(ROOT, file), 'utf8');
  }
  // Aave imports OpenZeppelin under the name of its Git submodule.
  const fileInPackage = file.replace(/^openzeppelin-contracts\/contracts/, '@openzeppelin/contracts');
  return fs.readFileSync(packagePath(fileInPackage), 'utf8');
}

function compile(compilerPackage, input) {
  const compiler = createRequire(import.meta.url)(compilerPackage);
  const output = JSON.parse(compiler.compile(input, { import: file => ({ contents: readSource(file) }) }));
  const errors = (output.errors ?? []).filter(error => error.severity === 'error');
  if (errors.length > 0) {
    throw new Error(errors.map(error => error.formattedMessage).join('\n'));
  }

  const artifacts = {};
  for (const [name, contract] of Object.values(output.contracts).flatMap(Object.entries)) {
    artifacts[name] = {
      abi: contract.abi,
      bytecode: `0x${contract.evm.bytecode.object}`,
      deployedBytecode: `0x${contract.evm.deployedBytecode.object}`,
      linkReferences: contract.evm.bytecode.linkReferences,
    };
  }
  return artifacts;
}
