// The navigation of the site, which follows the headings and links of the documentation's index.
import { posix } from 'node:path';
import { findLinks, getSitePath, pages } from './repository.mjs';

const index = 'docs/README.md';

/** Returns the sidebar. Throws if a page under docs/ is missing from it. */
export function createSidebar() {
  const listed = new Set([index]);

  const createItems = links => links.flatMap(({ text, target }) => {
    if (listed.has(target)) return [];
    listed.add(target);
    const item = { text, link: `/${getSitePath(target).replace(/(^|\/)index\.md$/, '$1')}` };
    if (!/^docs\/.+\/README\.md$/.test(target)) return item;

    // The README of a folder lists the other pages of that folder.
    const children = findLinks(target).filter(link => posix.dirname(link.target) === posix.dirname(target));
    const items = [...createItems(children.filter(link => !link.section)), ...createGroups(children)];
    return { ...item, collapsed: true, items };
  });

  const createGroups = links => [...new Set(links.map(link => link.section).filter(Boolean))]
    .map(text => ({ text, collapsed: true, items: createItems(links.filter(link => link.section === text)) }))
    .filter(group => group.items.length > 0);

  const sidebar = createGroups(findLinks(index));
  const missing = pages.filter(page => page.startsWith('docs/') && !listed.has(page));
  if (missing.length > 0) {
    throw new Error(`Not in the navigation: ${missing.join(', ')}. `
      + `Link to each page from ${index}, or from the README.md of its folder.`);
  }

  sidebar[0].collapsed = false;
  return sidebar;
}
