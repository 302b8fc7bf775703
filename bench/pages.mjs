// Measures a silo's CPU cost of serving open browser pages. Half show the run list, and half a report in progress.
// usage: node bench/pages.mjs ADDRESS PID CAMPAIGN
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

const [address, pid, campaign] = process.argv.slice(2);
const [pages, seconds] = [100, 60];
const asked = { pages: 0, reports: 0 };

// Returns the silo's CPU time in hundredths of a second, excluding the compute threads and the JIT compiler thread.
const used = () => {
  const of = stat => stat.split(') ')[1].split(' ').slice(11, 13).reduce((sum, time) => sum + Number(time), 0);
  return readdirSync(`/proc/${pid}/task`).map(task => readFileSync(`/proc/${pid}/task/${task}/stat`, 'utf8'))
    .filter(stat => /compute|tiered/i.test(stat))
    .reduce((left, stat) => left - of(stat), of(readFileSync(`/proc/${pid}/stat`, 'utf8')));
};

const percent = async time => {
  await pause(1000 * time); // Wait for JIT compilation to finish.
  const before = used();
  asked.pages = asked.reports = 0;
  await pause(1000 * time);
  return (used() - before) / time;
};

const get = async (path, kind) => {
  const answer = await fetch(address + path);
  if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
  asked[kind]++;
  return answer.text();
};

const open = async path => {
  let shown;
  for await (const _ of (await fetch(`${address}/events?after=0`)).body) {
    const version = /data-version="([^"]*)"/.exec(await get(path, 'pages'))?.[1];
    if (version !== shown) await get(`${path}/report`, 'reports');
    shown = version;
  }
};

const alone = await percent(seconds / 4);
for (let page = 0; page < pages; page++) open(page % 2 ? '/' : `/runs/${campaign}`);
const seen = await percent(seconds);
console.log(`pages: ${pages} cost ${(seen - alone).toFixed(1)} % of a core (${seen.toFixed(1)} % against ${alone.toFixed(1)} % `
  + `without); ${asked.pages} pages and ${asked.reports} reports in ${seconds} s`);
process.exit();
