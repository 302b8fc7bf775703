// Records the contracts' answers as JSON files.
// Usage: node record.mjs FOLDER [NAME...]. Without a name, it writes every recording.
import fs from 'node:fs';
import path from 'node:path';
import { withAnvil } from './lib/anvil.mjs';
import { anvilPackage, packageVersion } from './lib/packages.mjs';
import { recordAave } from './recorders/aave.mjs';
import { recordCrisis } from './recorders/crisis.mjs';
import { recordMorpho } from './recorders/morpho.mjs';
import { recordUniswapV2, recordUniswapV3 } from './recorders/uniswap.mjs';

// The recorders read only the latest block. Without copies of earlier states, mining is much faster.
const ANVIL_OPTIONS = ['--prune-history', '--threads', '1'];

const AAVE_30 = ['@aave/core-v3'];
const AAVE_36 = ['@aave-dao/aave-v3-origin', 'solc'];

const RECORDINGS = {
  'aave-3.0': { packages: AAVE_30, record: chain => recordAave(chain, '3.0') },
  'aave-3.6': { packages: AAVE_36, record: chain => recordAave(chain, '3.6') },
  'morpho-blue': { packages: ['@morpho-org/morpho-blue', 'solc-0.8.19'], record: recordMorpho },
  'uniswap-v2': { packages: ['@uniswap/v2-core'], record: recordUniswapV2 },
  'uniswap-v3': { packages: ['@uniswap/v3-core'], record: recordUniswapV3 },
  'crisis-crash': { packages: [...AAVE_30, ...AAVE_36], record: chain => recordCrisis(chain, 'crash') },
  'crisis-squeeze': { packages: [...AAVE_30, ...AAVE_36], record: chain => recordCrisis(chain, 'squeeze') },
  'crisis-squeeze-without-interest': {
    packages: AAVE_36,
    record: chain => recordCrisis(chain, 'squeeze-without-interest'),
  },
};

/** Formats JSON with one line for each element of a list of objects, so that a diff shows which cases changed. */
function format(value, indent = '') {
  const isObject = item => typeof item === 'object' && item !== null;
  const isTable = item => Array.isArray(item) && item.some(isObject);
  const containsTable = item => isTable(item) || (isObject(item) && Object.values(item).some(containsTable));
  if (!containsTable(value)) {
    return JSON.stringify(value);
  }

  const inner = `${indent}  `;
  if (Array.isArray(value)) {
    return `[\n${value.map(item => inner + format(item, inner)).join(',\n')}\n${indent}]`;
  }
  const members = Object.entries(value).map(([key, item]) => `${inner}"${key}": ${format(item, inner)}`);
  return `{\n${members.join(',\n')}\n${indent}}`;
}

const [folder, ...names] = process.argv.slice(2);
if (!folder || names.some(name => !Object.hasOwn(RECORDINGS, name))) {
  console.error(`Usage: node record.mjs FOLDER [NAME...]. The names are ${Object.keys(RECORDINGS).join(', ')}.`);
  process.exit(2);
}

fs.mkdirSync(folder, { recursive: true });
for (const name of names.length > 0 ? names : Object.keys(RECORDINGS)) {
  const { packages, record } = RECORDINGS[name];
  const recording = {
    anvil: packageVersion(anvilPackage()),
    packages: Object.fromEntries(packages.map(packageName => [packageName, packageVersion(packageName)])),
    ...(await withAnvil(record, ANVIL_OPTIONS)),
  };
  fs.writeFileSync(path.join(folder, `${name}.json`), `${format(recording)}\n`);
  console.log(`Recorded ${name}.`);
}
