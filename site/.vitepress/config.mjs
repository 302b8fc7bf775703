import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { createSidebar } from '../navigation.mjs';
import { getSitePath, resolveLink } from '../repository.mjs';

/** Renders Markdown that was written for GitHub. */
function followGitHub(markdown) {
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    for (const link of tokens.flatMap(block => block.children ?? []).filter(token => token.type === 'link_open')) {
      const href = link.attrGet('href');
      const target = resolveLink(env.relativePath, href);
      if (target) link.attrSet('href', href.replace(/^[^#]*/, `/${getSitePath(target)}`));
    }
  });

  const { rules } = markdown.renderer;
  const { escapeHtml } = markdown.utils;
  const renderFence = rules.fence;
  rules.fence = (tokens, index, ...rest) => {
    const token = tokens[index];
    if (token.info === 'mermaid') return `<Diagram source="${escapeHtml(token.content)}" />`;

    // Commands have no prompt, so the grammar "console" would treat them as output.
    if (token.info === 'console') token.info = 'sh';
    return renderFence(tokens, index, ...rest);
  };

  // Without v-pre, Vue evaluates text between double braces.
  rules.code_inline = (tokens, index) => `<code v-pre>${escapeHtml(tokens[index].content)}</code>`;
}

export default defineConfig({
  title: 'ScenarioGrid',
  description: 'Stress tests for the risk parameters of DeFi protocols',
  lang: 'en-GB',
  srcDir: '.pages',
  outDir: '../artifacts/site',
  metaChunk: true,
  markdown: {
    anchor: { slugify: text => slug(text) },
    attrs: { disable: true },
    config: followGitHub,
  },
  vite: { build: { chunkSizeWarningLimit: 4000 } }, // The search index is one large chunk, which loads on demand.
  themeConfig: {
    nav: [
      { text: 'Tutorial', link: '/docs/tutorial' },
      { text: 'All pages', link: '/docs/' },
      { text: 'Examples', link: '/examples/' },
    ],
    sidebar: createSidebar(),
    outline: [2, 3],
    search: { provider: 'local', options: { miniSearch: { searchOptions: { combineWith: 'AND' } } } },
  },
});
