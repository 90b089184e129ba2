// Measures Watch: from a click to the new picture, the frames while it plays, and how it starts.
//
// usage: node test/bench_watch.mjs
import { statSync } from 'node:fs';
import { browser, startPage } from './support.mjs';

const gestures = 60;
const file = startPage('bench_watch');
const chromium = await browser();

async function openRun(hash) {
  const context = await chromium.newContext({ viewport: { width: 1440, height: 900 } });
  const page = await context.newPage();
  await page.goto(`file://${file}#${hash}`);
  await page.waitForFunction(() => window.whitewater);
  return page;
}

const middle = (values, share = 0.5) => [...values].sort((a, b) => a - b)[Math.floor(values.length * share)];
const ms = (value) => `${value.toFixed(1)} ms`;

// How soon people can use the page.
const starts = [];
for (let i = 0; i < 5; ++i) {
  const page = await openRun('runs');
  starts.push(await page.evaluate(() => window.whitewater.ready));
  await page.context().close();
}
console.log(`the start page is ready after ${ms(middle(starts))}; the file has ${(statSync(file).size / 1e6).toFixed(2)} MB`);

// 60 simulated seconds with 20 operations by hand. Then a server crashes and restarts.
const page = await openRun('run=healthy&view=watch&t=1500000');
await page.evaluate(async () => {
  const { session, watch } = window.whitewater.router.frame;
  window.goTo = async (time) => {
    await session.show(time);
    watch.goTo(time);
  };
  for (let i = 1; i <= 20; ++i) {
    await window.goTo(3e6 * i);
    await watch.change(session.act(`c${1 + (i % 2)} put key${i} value${i}`, watch.playback.time));
  }
  // Measures from the click to the frame that shows the new run.
  document.addEventListener('click', ({ target }) => {
    if (!target.closest('.w-menu-item')) return;
    const start = performance.now();
    const before = session.run;
    const look = () => requestAnimationFrame(() =>
      (session.run === before ? look() : (window.spent = performance.now() - start)));
    look();
  }, true);
});
const times = [];
for (let i = 0; i < gestures; ++i) {
  await page.evaluate((time) => window.goTo(time), 60e6 + 20_000 * (i + 1));
  await page.locator('.w-spot[data-node="2"]').click();
  await page.waitForTimeout(300); // people read the menu, too
  await page.evaluate(() => (window.spent = undefined));
  await page.getByRole('menuitem', { name: i % 2 === 0 ? 'Crash' : 'Restart' }).click();
  times.push(await (await page.waitForFunction(() => window.spent)).jsonValue());
}
const events = await page.evaluate(() => window.whitewater.router.frame.session.run.last);
console.log(`from a click to the new picture, with ${events} events: median ${ms(middle(times))}, 95th percentile ${ms(middle(times, 0.95))}`);

// The time between two frames while it plays.
const frames = await page.evaluate(async () => {
  const { watch } = window.whitewater.router.frame;
  watch.playback.play();
  const spans = [];
  let last = await new Promise(requestAnimationFrame);
  while (spans.length < 600) {
    const now = await new Promise(requestAnimationFrame);
    spans.push(now - last);
    last = now;
  }
  return spans;
});
const late = frames.filter((span) => span > 25).length;
console.log(`while it plays: ${(1000 / (frames.reduce((a, b) => a + b) / frames.length)).toFixed(1)} frames per second, ${late} of ${frames.length} late`);
await chromium.close();
