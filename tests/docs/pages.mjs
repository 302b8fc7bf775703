// The pages that CI follows, and the rule that every other page with commands has a reason in unfollowed.txt.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');
const exemptionsFile = 'tests/docs/unfollowed.txt';

const read = file => readFileSync(join(root, file), 'utf8');
const hasCommands = text => /^\s*`{3,}\s*(console|sh|bash|shell|powershell|pwsh)\b/m.test(text);
const canBeFollowed = text => /^\s*`{3,}\s*console\b/m.test(text);

/**
 * Returns the pages to follow. Throws if a page with commands is neither followed nor exempt, or if an exemption
 * has no reason or no such page.
 * @param {Map<string, string>} pages The text of each page.
 * @param {string} exemptions Lines of the form "PAGE: REASON".
 */
export function selectPages(pages, exemptions) {
  const errors = [];
  const unlisted = new Set(pages.keys().filter(page => hasCommands(pages.get(page))));
  for (const line of exemptions.split(/\r?\n/).filter(text => text.trim() && !text.startsWith('#'))) {
    const page = /^(\S+): \S/.exec(line)?.[1];
    if (!page) errors.push(`${exemptionsFile}: write '${line}' as PAGE: REASON.`);
    else if (!unlisted.delete(page)) errors.push(`${exemptionsFile}: ${page} has no commands. Delete its line.`);
  }

  for (const page of unlisted.values().filter(name => !canBeFollowed(pages.get(name)))) {
    errors.push(`${page}: its commands are not followed. Use a console block, or give a reason in ${exemptionsFile}.`);
  }

  if (errors.length > 0) throw new Error(errors.join('\n'));
  return [...unlisted];
}

/** Returns the paths of the repository's pages that CI follows. */
export function listFollowedPages() {
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.md'],
    { cwd: root, encoding: 'utf8' }).split('\0').filter(file => file && existsSync(join(root, file)));
  const pages = new Map(files.map(file => [file, read(file)]));
  return selectPages(pages, read(exemptionsFile)).map(page => join(root, page));
}
