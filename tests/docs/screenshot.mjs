// Saves a page as a picture once no part of it is busy. Chromium's own --screenshot does not wait for streamed results.
// usage: node tests/docs/screenshot.mjs URL HEIGHT FILE
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

const [url, height, file] = process.argv.slice(2);
const profile = mkdtempSync(join(tmpdir(), 'screenshot-'));
// Chromium cannot use its sandbox as root. It opens only a report and the local pages.
const browser = spawn(process.env.CHROMIUM ?? 'chromium-headless-shell', [
  '--headless', '--no-sandbox', '--disable-gpu', '--hide-scrollbars', '--font-render-hinting=none',
  '--force-device-scale-factor=1.5', `--window-size=1280,${height}`, `--user-data-dir=${profile}`,
  '--remote-debugging-pipe',
], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'], timeout: 300_000 });
const exited = once(browser, 'exit');
const chunks = browser.stdio[4].setEncoding('utf8')[Symbol.asyncIterator]();
let unread = '';

// Sends one command of the DevTools protocol, and returns its result. Messages end with a zero byte.
async function send(method, params = {}, sessionId = undefined) {
  browser.stdio[3].write(`${JSON.stringify({ id: 1, method, params, sessionId })}\0`);
  for (;;) {
    while (!unread.includes('\0')) {
      const chunk = await chunks.next();
      if (chunk.done) throw new Error(`Chromium ended before it had saved ${file}`);
      unread += chunk.value;
    }
    const end = unread.indexOf('\0');
    const message = JSON.parse(unread.slice(0, end));
    unread = unread.slice(end + 1);
    if (message.error) throw new Error(`${method}: ${message.error.message}`);
    if (message.id) return message.result;
  }
}

try {
  const { targetId } = await send('Target.createTarget', { url });
  const { sessionId } = await send('Target.attachToTarget', { targetId, flatten: true });
  const expression = "document.title && document.readyState === 'complete' && !document.querySelector('[aria-busy]')";
  do {
    await wait(2000);
  } while (!(await send('Runtime.evaluate', { expression }, sessionId)).result.value);
  await wait(2000); // Charts are animated.
  writeFileSync(file, (await send('Page.captureScreenshot', {}, sessionId)).data, 'base64');
} finally {
  // A signal would reach only the script that starts Chromium. Closing the pipe ends the browser itself.
  browser.stdio[3].end();
  await exited;
  rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
}
