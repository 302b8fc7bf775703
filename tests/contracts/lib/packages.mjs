// The installed npm packages.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** The folder tests/contracts. */
export const ROOT = fileURLToPath(new URL('..', import.meta.url));

/** Returns the full path of a file in a package, such as "@uniswap/v2-core/build/UniswapV2Pair.json". */
export function packagePath(file) {
  return path.join(ROOT, 'node_modules', file);
}

export function readJson(file) {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}

/** Returns the version of an installed package. */
export function packageVersion(name) {
  return readJson(packagePath(`${name}/package.json`)).version;
}

/** Returns the name of the package that contains anvil for this platform. */
export function anvilPackage() {
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
  return `@foundry-rs/anvil-${process.platform}-${architecture}`;
}
