// Checks the links and anchors of every Markdown file, as GitHub resolves them. --external also fetches URLs.
import { remark } from 'remark';
import gfm from 'remark-gfm';
import validateLinks from 'remark-validate-links';
import { engine } from 'unified-engine';
import { pages, root } from './repository.mjs';

const plugins = [gfm, [validateLinks, { repository: false, root }]];
if (process.argv.includes('--external')) {
  const { default: noDeadUrls } = await import('remark-lint-no-dead-urls');
  plugins.push([noDeadUrls, { skipLocalhost: true, deadOrAliveOptions: { checkAnchor: false } }]);
}

const options = { processor: remark, cwd: root, files: pages, plugins, frail: true, quiet: true, out: false };
engine(options, (error, exitCode) => {
  if (error) throw error;
  process.exitCode = exitCode;
});
