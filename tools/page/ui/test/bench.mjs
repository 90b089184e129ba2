// Measures the page with a run of a million events on this machine.
//
// usage: node test/bench.mjs [PAGE]    environment: WHITEWATER, PAGE_OUT as for the tests
//
// To compare two versions, let each `whitewater view` the same trace, and pass their pages in turn.
import { readFileSync, statSync } from 'node:fs';
import { loadavg } from 'node:os';
import { resolve } from 'node:path';
import { browser, draws, millionPage } from './support.mjs';

const file = resolve(process.argv[2] ?? millionPage());
const chrome = await browser([]); // with all of V8's compilers, as users have it
const percentile = (values, share) => values.slice().sort((a, b) => a - b)[Math.floor(values.length * share)];

// Elapsed time is what a user waits for, but includes the effect of other programs. CPU time of the
// page's main thread does not.
const ready = [];
const busy = [];
let page;
let client;
const cpuTime = async () => {
  const { metrics } = await client.send('Performance.getMetrics');
  return 1000 * metrics.find(({ name }) => name === 'TaskDuration').value;
};
for (let i = 0; i < 5; ++i) {
  page = await (await chrome.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.goto(`file://${file}#cluster=on&panel=logs`);
  await page.waitForFunction(() => window.whitewater, null, { timeout: 60_000 });
  ready.push(await page.evaluate(() => window.whitewater.ready));
  busy.push(await cpuTime());
  if (i < 4) await page.context().close();
}
const events = await page.evaluate(() => window.whitewater.app.model.run.last);

// Measures steps that change the current event and redraw the page.
const draw = draws(1);
const scrub = async (seqs) => {
  const before = await cpuTime();
  const times = await page.evaluate((list) => list.map((seq) => {
    const { model } = window.whitewater.app;
    const begin = performance.now();
    model.goTo(seq);
    model.flush();
    return performance.now() - begin;
  }), seqs);
  return { times, cpuTime: (await cpuTime() - before) / seqs.length };
};
const start = draw.next().value % events;
const near = await scrub(Array.from({ length: 300 }, (_, i) => Math.min(events, start + i * 7)));
const far = await scrub(Array.from({ length: 300 }, () => 1 + (draw.next().value % events)));
await page.evaluate(() => window.whitewater.app.model.set({ from: 0, to: 1e12 }));
const whole = await scrub(Array.from({ length: 300 }, () => 1 + (draw.next().value % events)));

// Returns the CPU time of searches that each run to the end.
const search = async (queries) => {
  const before = await cpuTime();
  await page.evaluate((list) => list.forEach((query) => {
    const { model } = window.whitewater.app;
    model.set({ query, panel: 'table' });
    model.search.advance(Infinity);
    model.flush();
  }), queries);
  return await cpuTime() - before;
};
const searches = {
  'search by fields': await search(['node=2 kind=drop term>=2']),
  'first search for a word': await search(['leader']),
  'search for two other words': await search(['append rejects']),
  'eight searches while a word is typed': await search(Array.from('snapshot', (_, i) => 'snapshot'.slice(0, i + 1))),
};

await client.send('HeapProfiler.collectGarbage');
// The size of the heap would leave out the module's memory.
const { processInfo } = await (await chrome.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
const memory = Math.max(...processInfo.filter(({ type }) => type === 'renderer')
  .map(({ id }) => 1024 * /RssAnon:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]));
const line = (name, value, aim) => console.log(`${name.padEnd(44)} ${value.padStart(12)}   ${aim}`);
line('events', String(events), '');
line('page', `${(statSync(file).size / 1e6).toFixed(2)} MB`, 'aim: at most 6 MB');
line('load of the machine', loadavg()[0].toFixed(1), 'elapsed times mean little if this exceeds the number of CPUs');
line('interactive, median of 5', `${percentile(ready, 0.5).toFixed(0)} ms`, 'aim: at most 1000 ms');
line('  CPU time', `${percentile(busy, 0.5).toFixed(0)} ms`, '');
for (const [name, values] of [['scrub nearby', near], ['scrub anywhere', far], ['scrub, whole run visible', whole]]) {
  line(`${name}, median / 95th percentile`, `${percentile(values.times, 0.5).toFixed(1)} / ${percentile(values.times, 0.95).toFixed(1)} ms`, 'aim: 16 ms');
  line('  CPU time, mean', `${values.cpuTime.toFixed(1)} ms`, '');
}
for (const [name, time] of Object.entries(searches)) line(name, `${time.toFixed(0)} ms`, 'CPU time');
line('private memory of the tab', `${(memory / 1e6).toFixed(0)} MB`, '');
await chrome.close();
