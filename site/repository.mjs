// The Markdown files of the repository, their links, and their addresses on the site.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import MarkdownIt from 'markdown-it';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Every file that Git does not ignore, as a path from the root. */
export const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
  { cwd: root, encoding: 'utf8' }).split('\0').filter(file => file && existsSync(join(root, file)));

export const pages = files.filter(file => file.endsWith('.md'));

export const read = file => readFileSync(join(root, file), 'utf8');

export const isImage = file => /\.(png|svg|jpg|gif)$/.test(file);

const markdown = new MarkdownIt({ html: true });

/** Returns the file or folder that a link names, or null for a URL or an anchor. A folder stands for its README. */
export function resolveLink(page, href) {
  if (/^([a-z]+:|#)/i.test(href)) return null;
  const target = posix.join(posix.dirname(page), decodeURI(href.split('#')[0])).replace(/\/$/, '');
  const readme = posix.join(target, 'README.md');
  return pages.includes(readme) ? readme : target;
}

/** Returns the local links of a page, each with its text and the second-level heading above it. */
export function findLinks(page) {
  const links = [];
  let section = null;
  markdown.parse(read(page), {}).forEach((block, index, blocks) => {
    if (block.type === 'heading_open' && block.tag === 'h2') section = blocks[index + 1].content;
    block.children?.forEach((token, start, tokens) => {
      const target = token.type === 'link_open' && resolveLink(page, token.attrGet('href'));
      if (!target) return;
      const end = tokens.findIndex((other, position) => position > start && other.type === 'link_close');
      links.push({ section, target, text: tokens.slice(start, end).map(part => part.content).join('') });
    });
  });
  return links;
}

/** Returns the path of the site's page for a file or folder. Web hosts often hide names that start with a dot. */
export function getSitePath(target) {
  const page = target.endsWith('.md') ? target : `source/${target.replace(/(^|\/)\./g, '$1dot-')}.md`;
  return page.replace(/(^|\/)README\.md$/, '$1index.md');
}
