// Tests that run-page.mjs rejects wrong pages, and that no page with commands is left out.
// Node.js stands in for scenariogrid.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { listFollowedPages, selectPages } from './pages.mjs';

const runner = fileURLToPath(new URL('run-page.mjs', import.meta.url));
const block = (info, ...lines) => ['```' + info, ...lines, '```', ''].join('\n');
const commands = (...lines) => block('console', ...lines);

const cases = [
  ['A page with files, folders, exit codes and output passes', null,
    block('js file=a/b.js', 'console.log("loss   10 USD"); process.exitCode = 99')
    + commands('cd a', 'scenariogrid b.js  # exits with 99') + block('text', '...', 'loss 10 USD')],
  ['A linked file is saved', null,
    'Save [copy.md](page.md)\n' + commands(`scenariogrid -e "require('fs').statSync('copy.md')"`)],
  ['An unexpected failure is reported', 'page.md:2:', commands('scenariogrid -e "process.exit(98)"')],
  ['An unexpected success is reported', 'page.md:2:', commands('scenariogrid -p 1 # exits with 99')],
  ['Part of a figure does not match', 'page.md:5:', commands('scenariogrid -p 10') + block('text', '0')],
  ['Shell syntax is rejected', 'page.md:2:', commands('scenariogrid -p 1 > out')],
  ['A page without commands fails', 'page.md: ', block('sh', 'scenariogrid -p 1')],
];

for (const [name, errorLocation, page] of cases) {
  test(name, context => {
    const folder = mkdtempSync(join(tmpdir(), 'scenariogrid-page-test-'));
    context.after(() => rmSync(folder, { recursive: true }));
    symlinkSync(process.execPath, join(folder, 'scenariogrid'));
    writeFileSync(join(folder, 'page.md'), page);

    const { status, stderr } = spawnSync(process.execPath, [runner, 'page.md'],
      { cwd: folder, env: { PATH: folder }, encoding: 'utf8' });

    assert.equal(status, errorLocation ? 1 : 0, stderr);
    if (errorLocation) assert.ok(stderr.startsWith(`FAIL ${errorLocation}`), stderr);
  });
}

const manual = new Map([
  ['guide.md', commands('scenariogrid version')],
  ['docker.md', block('sh', 'docker compose up')],
  ['concepts.md', block('yaml', 'version: 1')],
]);

test('A page with a console block is followed unless it is exempt', () => {
  assert.deepEqual(selectPages(manual, '# Comment\ndocker.md: It needs Docker.\n'), ['guide.md']);
  assert.deepEqual(selectPages(manual, 'docker.md: It needs Docker.\nguide.md: It takes a day.'), []);
});

test('A page with other commands needs an exemption', () => {
  assert.throws(() => selectPages(manual, ''), /docker\.md: its commands are not followed/);
});

test('An exemption needs a reason and a page with commands', () => {
  assert.throws(() => selectPages(manual, 'docker.md:'), /PAGE: REASON/);
  assert.throws(() => selectPages(manual, 'docker.md: It needs Docker.\nconcepts.md: It is old.'), /concepts\.md/);
});

test('Every page of the repository with commands is followed or exempt', () => {
  assert.ok(listFollowedPages().some(page => page.endsWith('tutorial.md')));
});
