// Follows documentation pages as a reader would, each in an empty folder, with the scenariogrid on the PATH.
// CONTRIBUTING.md describes the code blocks that it understands.
//
// Usage: node tests/docs/run-page.mjs [--verbose] [--replace OLD=NEW] (--all | PAGE...)
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { listFollowedPages } from './pages.mjs';

const timeoutMilliseconds = 10 * 60 * 1000;
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { all: { type: 'boolean' }, verbose: { type: 'boolean' }, replace: { type: 'string' } },
});

/** Returns the fenced blocks of a page. Each line has its text and its location. */
function readBlocks(page) {
  const original = readFileSync(page, 'utf8');
  const content = options.replace ? original.replaceAll(...options.replace.split('=')) : original;
  const blocks = [];
  let block = null;
  content.split(/\r?\n/).forEach((line, index) => {
    const opening = /^(\s*)(`{3,})\s*(\S*)(?: file=(\S+))?/.exec(line);
    if (block && line.trim() === block.fence) {
      block = null;
    } else if (block) {
      block.lines.push({ text: line.replace(block.indent, ''), location: `${page}:${index + 1}` });
    } else if (opening) {
      const [, indent, fence, language, file] = opening;
      block = { indent, fence, language, file, lines: [] };
      blocks.push(block);
    }
  });
  return blocks;
}

/** Splits a command into words. Only syntax that means the same in Bash and PowerShell is accepted. */
function parseCommand({ text, location }) {
  const words = text.match(/#.*|(?:"[^"]*"|'[^']*'|\S)+/g);
  const comment = words.at(-1).startsWith('#') ? words.pop() : '';
  const quoted = /"([^"$`]*)"|'([^']*)'/g;
  if (words.some(word => /[|&;<>$`\\*(){}"']/.test(word.replace(quoted, '')))) {
    throw new Error(`${location}: the command needs a shell. Quote the argument, or use an sh block.`);
  }

  const [program, ...args] = words.map(word => word.replace(quoted, '$1$2'));
  if (!['scenariogrid', 'dotnet', 'cd'].includes(program)) {
    throw new Error(`${location}: a console block may only call scenariogrid, dotnet and cd. Use an sh block.`);
  }

  return { program, args, exitCode: Number(/exits with (\d+)\s*$/.exec(comment)?.[1] ?? 0) };
}

/** Runs one command in the session's folder and returns its output. */
function runCommand(line, session) {
  const { program, args, exitCode } = parseCommand(line);
  if (program === 'cd') {
    session.folder = resolve(session.folder, args[0]);
    if (!existsSync(session.folder)) throw new Error(`${line.location}: no earlier step creates '${args[0]}'.`);
    return '';
  }

  const result = spawnSync(program, args,
    { cwd: session.folder, encoding: 'utf8', timeout: timeoutMilliseconds, maxBuffer: Infinity });
  if (result.error) throw new Error(`${line.location}: ${result.error.message}`);
  const output = `${result.stderr}\n${result.stdout}`;
  if (options.verbose) console.log(`$ ${line.text}\n${output}`);
  if (result.status !== exitCode) {
    throw new Error(`${line.location}: exited with ${result.status ?? result.signal}, not ${exitCode}:\n${output}`);
  }

  session.commandsRun++;
  return output;
}

/** Throws unless the output contains every line as whole words. Column widths and line breaks may differ. */
function checkOutput(lines, output) {
  const normalise = text => ` ${text.trim().replace(/\s+/g, ' ')} `;
  const actual = normalise(output);
  const errors = lines.filter(({ text }) => !['', '...'].includes(text.trim()) && !actual.includes(normalise(text)))
    .map(({ text, location }) => `${location}: the output lacks '${text}'.`);
  if (errors.length > 0) throw new Error(`${errors.join('\n')}\nUpdate the page from this output:\n${output}`);
}

function runPage(page, folder) {
  const session = { folder, commandsRun: 0 };
  for (const [, name, link] of readFileSync(page, 'utf8').matchAll(/Save \[([\w.-]+)\]\(([^)]+)\)/g)) {
    copyFileSync(resolve(dirname(page), link), join(folder, name));
  }

  readBlocks(page).forEach((block, index, blocks) => {
    if (block.file) {
      const path = join(session.folder, block.file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, block.lines.map(line => `${line.text}\n`).join(''));
    } else if (block.language === 'console') {
      const output = block.lines.filter(line => line.text.trim()).map(line => runCommand(line, session)).join('\n');
      const next = blocks[index + 1];
      if (next?.language === 'text' && !next.file) checkOutput(next.lines, output);
    }
  });
  if (session.commandsRun === 0) throw new Error(`${page}: no command was found. Put commands in a console block.`);
}

const pages = options.all ? listFollowedPages() : positionals;
if (pages.length === 0) throw new Error('Name at least one page, or give --all.');
for (const page of pages) {
  const folder = mkdtempSync(join(tmpdir(), 'scenariogrid-page-'));
  const start = Date.now();
  try {
    runPage(page, folder);
    console.log(`ok   ${page} (${Math.round((Date.now() - start) / 1000)} s)`);
  } catch (error) {
    console.error(`FAIL ${error.message}`);
    process.exitCode = 1;
  } finally {
    // A page that fails halfway must not leave its cluster running.
    if (existsSync(join(folder, '.scenariogrid'))) spawnSync('scenariogrid', ['cluster', 'down'], { cwd: folder });
    rmSync(folder, { recursive: true, force: true });
  }
}
