// Collects the input of VitePress in .pages: the Markdown files, the images, and a page for every other file or folder
// that they link to. Relative links therefore work on the site as they do on GitHub.
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { files, findLinks, getSitePath, isImage, pages, read, root } from './repository.mjs';

const output = join(root, 'site', '.pages');
const languages = { '.cs': 'csharp', '.json': 'json', '.sh': 'sh', '.yaml': 'yaml', '.yml': 'yaml' };

function writePage(target, text) {
  const path = join(output, getSitePath(target));
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function writeSourcePage(target, content) {
  const fence = '`'.repeat(6);
  const code = `${fence}${languages[extname(target)] ?? 'text'}\n${content.trimEnd()}\n${fence}`;
  writePage(target, `---\nsearch: false\naside: false\nnext: false\n---\n# ${target}\n\n${code}\n`);
}

rmSync(output, { recursive: true, force: true });
pages.forEach(page => writePage(page, read(page)));
files.filter(isImage).forEach(image => cpSync(join(root, image), join(output, image)));

for (const target of new Set(pages.flatMap(findLinks).map(link => link.target))) {
  if (pages.includes(target)) continue;
  const children = files.filter(file => file.startsWith(`${target}/`));
  if (children.length > 0) {
    writeSourcePage(target, children.join('\n'));
  } else if (files.includes(target)) {
    if (isImage(target)) writePage(target, `# ${target}\n\n![${target}](/${target})\n`);
    else writeSourcePage(target, read(target));
  }
}
